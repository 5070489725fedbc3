<script setup lang="ts">
import { Eye, Link, Minimize2 } from '@lucide/vue';
import { isLoopback } from '@shared/loopback';
import { computed, onScopeDispose, watch } from 'vue';
import { nameOf } from '../../connection/choice';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import type { ClusterKind } from '../../members/cluster-kind';
import { useAreas } from '../../navigation/area';
import { isAudience, isScripted, stopPresenting } from '../../navigation/presenting';
import { engine, engineInfo, transportState } from '../../rpc/engine';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiBadge from '../../ui/UiBadge.vue';
import { announceFailure, copyAnnounced } from '../../words/announce';
import StageAlarms from './alarm/StageAlarms.vue';
import ClusterHeader from './ClusterHeader.vue';
import MemberRing from './MemberRing.vue';
import { MAX_RING_NODES } from './ring';
import StoryLines from './StoryLines.vue';

/** A cluster for an audience: its ring and its story in large type, and what other areas put on the stage. */
const { kind } = defineProps<{ kind: ClusterKind }>();
const connection = useConnection();
const { parts, choose, menuOf, draw } = kind.use();
const areas = useAreas();
const beside = areas.flatMap(({ onStage }) => onStage?.beside ?? []);
const below = areas.flatMap(({ onStage }) => onStage?.below ?? []);
const controls = computed(() =>
  isAudience ? { draw: null } : { toolbar: kind.toolbar, menuOf, draw: draw.value },
);

/** When the link is lost, the window says so, and this is told again once it is back. */
const present = (cluster: string | null) => void engine.app.present({ cluster }).catch(() => undefined);
if (!isAudience) {
  watch([() => connection.cluster?.id ?? null, transportState], ([cluster]) => present(cluster), {
    immediate: true,
  });
  onScopeDispose(() => present(null));
}

async function copyUrl(): Promise<void> {
  const url = await engine.app.audienceUrl();
  const isNear = url !== null && isLoopback(new URL(url).hostname);
  await copyAnnounced(url ?? '', t(isNear ? 'members.stage.copiedNear' : 'members.stage.copied'));
}
</script>

<template>
  <div
    v-if="parts && connection.ref"
    :key="nameOf(connection.ref)"
    class="flex flex-1 flex-col @min-[800px]:min-h-0"
  >
    <p v-if="isAudience" class="flex h-11 shrink-0 items-center gap-2 px-3 text-lg font-semibold">
      {{ parts.name }}<UiBadge tone="muted" :icon="Eye">{{ t('members.stage.viewOnly') }}</UiBadge>
    </p>
    <ClusterHeader v-else :parts="parts">
      <span v-if="isScripted" class="flex-1" />
      <component :is="kind.headerEnd" v-else />
      <UiButton
        v-if="engineInfo?.host === 'serve' && connection.cluster"
        :icon="Link"
        :data-hint="t('members.stage.linkHint')"
        @click="copyUrl().catch(announceFailure)"
        >{{ t('members.stage.link') }}</UiButton
      >
      <UiButton :icon="Minimize2" @click="stopPresenting">{{ t('members.stage.leave') }}</UiButton>
    </ClusterHeader>
    <component :is="kind.faults" v-if="kind.faults && !isAudience && !isScripted" />
    <div class="flex min-h-0 flex-1 flex-col text-[clamp(16px,1.5cqw,34px)] leading-snug">
      <StoryLines class="shrink-0 px-[1em] py-[0.3em]" :lines="parts.story" large />
      <StageAlarms />
      <div
        class="flex min-h-0 flex-1 flex-col gap-[1em] overflow-y-auto px-[1em] pb-[0.5em] @min-[800px]:flex-row"
      >
        <component :is="parts.instead" v-if="parts.instead" class="flex-3 text-base" />
        <MemberRing
          v-else-if="parts.members.length <= MAX_RING_NODES"
          class="flex-3 text-base"
          scale="hall"
          v-bind="controls"
          :members="parts.members"
          :chosen="isAudience ? null : (parts.chosen?.id ?? null)"
          :label="parts.ringLabel"
          :vacancy="parts.vacancy"
          :elected="parts.elected"
          :link-trouble="parts.linkTrouble"
          @choose="choose"
        />
        <div class="flex min-w-0 flex-2 flex-col rounded-xl border border-line bg-surface p-[0.7em]">
          <component :is="each" v-for="(each, index) in beside" :key="index" :connection="connection.ref" />
        </div>
      </div>
      <component :is="each" v-for="(each, index) in below" :key="index" :connection="connection.ref" />
    </div>
  </div>
</template>
