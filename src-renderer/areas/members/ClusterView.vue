<script lang="ts">
/** Whether the details are hidden, so that the ring has their room; until the window closes. */
const isFolded = ref(false);
</script>

<script setup lang="ts">
import { CircleQuestionMark, PanelRight, Presentation } from '@lucide/vue';
import { computed, ref } from 'vue';
import type { ClusterKind } from '../../members/cluster-kind';
import { t } from '../../i18n/text';
import { useMembers } from '../../members/members';
import { useAreas } from '../../navigation/area';
import { startPresenting } from '../../navigation/presenting';
import { useFrameLater } from '../../rpc/batch';
import { transportState } from '../../rpc/engine';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiIconButton from '../../ui/buttons/UiIconButton.vue';
import UiEmpty from '../../ui/UiEmpty.vue';
import UiBanner from '../../ui/UiBanner.vue';
import UiFailure from '../../ui/UiFailure.vue';
import AlarmBanner from './alarm/AlarmBanner.vue';
import DivergenceBanner from './alarm/DivergenceBanner.vue';
import ClusterHeader from './ClusterHeader.vue';
import ClusterTabs from './ClusterTabs.vue';
import MemberDetail from './MemberDetail.vue';
import MemberRing from './MemberRing.vue';
import MemberTable from './table/MemberTable.vue';
import { MAX_RING_NODES } from './ring';
import StoryLines from './StoryLines.vue';

/** A cluster: its members as a ring, the details of the chosen one, and a table of every member's status. */
const { kind } = defineProps<{ kind: ClusterKind }>();
const members = useMembers();
const { parts, choose, menuOf, draw } = kind.use();
/** For the menu, the details and the table, which take longer to draw than ring and story. */
const later = useFrameLater(() => parts.value && { ...parts.value, state: members.state });

const added = useAreas().flatMap(({ ofCluster }) => ofCluster ?? []);
const inHeader = added.flatMap((each) => each.inHeader ?? []);
const belowRing = added.flatMap((each) => each.belowRing ?? []);
const menus = added.flatMap(({ useMenu }) => useMenu?.() ?? []);
const header = computed(() => {
  const shown = later.value ?? parts.value;
  if (!shown) return null;
  const own = menus.flatMap((menu) => menu());
  const menu = own.length > 0 ? [...own, { kind: 'separator' as const }, ...shown.menu] : shown.menu;
  return { ...shown, menu };
});
</script>

<template>
  <template v-if="parts && header">
    <!-- What stands in place of the members has its own buttons. -->
    <ClusterHeader :parts="header">
      <template v-if="!parts.instead">
        <component :is="kind.headerEnd" />
        <component :is="part" v-for="(part, index) in inHeader" :key="index" />
        <UiButton :icon="Presentation" :data-hint="t('members.stage.presentHint')" @click="startPresenting">{{
          t('members.stage.present')
        }}</UiButton>
      </template>
    </ClusterHeader>
    <UiEmpty
      v-if="transportState === 'lost'"
      class="border-t border-line"
      :icon="CircleQuestionMark"
      :title="t('members.unknown')"
      :text="t('members.unknownText')"
    />
    <ClusterTabs v-else>
      <template #alarms><AlarmBanner :state="members.state" /></template>
      <div class="above flex shrink-0 grow flex-col">
        <div class="flex shrink-0 items-start gap-2 px-3 pb-2">
          <StoryLines class="flex-1" :lines="parts.story" />
          <UiIconButton
            v-if="!parts.instead && parts.chosen"
            :icon="PanelRight"
            :label="t('members.detail.show')"
            :pressed="!isFolded"
            @click="isFolded = !isFolded"
          />
        </div>
        <component :is="kind.faults" v-if="kind.faults" />
        <AlarmBanner :state="members.state" />
        <DivergenceBanner v-if="members.divergence" :divergence="members.divergence" />
        <component :is="parts.instead" v-if="parts.instead" />
        <template v-else>
          <UiBanner
            v-if="members.state?.isProxied"
            class="mx-3 mb-2 shrink-0"
            tone="info"
            :title="t('members.proxied.title')"
            :text="t('members.proxied.text')"
          />
          <UiFailure v-if="parts.error" class="m-3 shrink-0" :error="parts.error" />
          <!-- In a narrow window the details are below the ring. -->
          <div
            class="relative flex flex-1 shrink-0 flex-col border-t border-line @min-[600px]:flex-row"
            :class="isFolded ? '' : '@min-[600px]:pr-[324px]'"
          >
            <MemberRing
              v-if="parts.members.length <= MAX_RING_NODES"
              class="flex-1"
              :members="parts.members"
              :chosen="parts.chosen?.id ?? null"
              :label="parts.ringLabel"
              :vacancy="parts.vacancy"
              :elected="parts.elected"
              :toolbar="kind.toolbar"
              :menu-of="menuOf"
              :link-trouble="parts.linkTrouble"
              :draw="draw"
              @choose="choose"
            />
            <MemberDetail
              v-if="later?.chosen && !isFolded"
              class="border-t border-line bg-surface @min-[600px]:absolute @min-[600px]:inset-y-0 @min-[600px]:right-0 @min-[600px]:w-[324px] @min-[600px]:border-t-0 @min-[600px]:border-l"
              :view="later.chosen"
              :label="later.detailLabel"
              :facts="later.facts"
            >
              <template v-if="kind.detailEnd" #end>
                <component :is="kind.detailEnd" :view="later.chosen" />
              </template>
              <component :is="kind.explanation" :view="later.chosen" />
            </MemberDetail>
          </div>
        </template>
        <component :is="part" v-for="(part, index) in belowRing" :key="index" />
      </div>
      <MemberTable
        v-if="later && !parts.instead"
        class="max-h-[36%] shrink-0 border-t border-line"
        :state="later.state"
        :views="later.members"
      />
    </ClusterTabs>
  </template>
</template>

<style scoped>
/* In a view too low for a row of the table, this fills the view, and the whole table is reached by scrolling. */
.above {
  min-height: clamp(0px, (376px - 100%) * 1000, 100%);
}
</style>
