<script setup lang="ts">
import { Play, Zap } from '@lucide/vue';
import type { PlaygroundState } from '@shared/contract/playground';
import { computed } from 'vue';
import { commands, runCommand } from '../../../actions/commands';
import { useConnection } from '../../../connection/current';
import { t } from '../../../i18n/text';
import { useMembers } from '../../../members/members';
import PlaceLink from '../../../navigation/PlaceLink.vue';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiTabs from '../../../ui/UiTabs.vue';
import { usePlaygrounds } from '../state/playgrounds';
import { actionIcons, wayBack } from './client-actions';
import { type Lesson, lessons } from './lessons';

/** Things to try in a playground: what will happen, a button that causes it, and buttons that undo it. */
const { playground } = defineProps<{ playground: PlaygroundState }>();
const playgrounds = usePlaygrounds();
const connection = useConnection();
const members = useMembers();

const { pattern, prefix } = playground;
const all: readonly Lesson[] = lessons[pattern];
const tabs = all.map(({ id }, index) => ({
  id,
  label: `${index + 1}. ${t(`playground.lesson.${id}.title`)}`,
}));
const open = computed({
  get: () => playgrounds.lessons.get(prefix) ?? lessons[pattern][0].id,
  set: (id) => playgrounds.lessons.set(prefix, id),
});

async function begin(lesson: Extract<Lesson, { action: string }>): Promise<void> {
  if ('checksTokens' in lesson) await playgrounds.fence(pattern, lesson.checksTokens);
  await playgrounds.act(pattern, null, lesson.action);
}

const waysBack = computed(() =>
  playground.clients.flatMap((client) => {
    const action = wayBack(client);
    return action ? { name: client.name, action } : [];
  }),
);
const leader = computed(() => members.state?.leader);
const hasStoppedNodes = computed(() => commands.value.some(({ id }) => id === 'local.startRest'));
</script>

<template>
  <section class="shrink-0 overflow-x-auto rounded-lg border border-line bg-surface">
    <UiTabs v-model="open" :tabs="tabs" :label="t('playground.lessons')">
      <template v-for="lesson in all" :key="lesson.id" #[lesson.id]>
        <p class="max-w-5xl px-4 pt-2">{{ t(`playground.lesson.${lesson.id}.text`) }}</p>
        <div class="flex flex-wrap items-center gap-2 px-4 py-2 empty:py-1">
          <UiButton
            v-if="'action' in lesson"
            variant="primary"
            :icon="actionIcons[lesson.action]"
            :busy="playgrounds.isBusy(pattern, 'holder')"
            @click="begin(lesson)"
            >{{ t(`playground.lesson.${lesson.id}.button`) }}</UiButton
          >
          <UiButton
            v-else-if="lesson.id === 'failover' && connection.cluster"
            variant="primary"
            :icon="Zap"
            :disabled="!leader"
            @click="runCommand('local.killLeader')"
            >{{ t('playground.lesson.failover.button') }}</UiButton
          >
          <UiButton v-if="hasStoppedNodes" :icon="Play" @click="runCommand('local.startRest')">{{
            t('local.header.startRest')
          }}</UiButton>
          <UiButton
            v-for="{ name, action } in waysBack"
            :key="name"
            :icon="actionIcons[action]"
            @click="playgrounds.act(pattern, name, action)"
            >{{ t(`playground.action.${action}`, { name }) }}</UiButton
          >
          <template v-if="lesson.id === 'failover'">
            <span class="flex-1 text-sm text-ink-muted" role="status">{{
              !connection.cluster
                ? t('playground.etcd.remote')
                : t(leader ? 'playground.etcd.led' : 'playground.etcd.vacant', { ...leader })
            }}</span>
            <PlaceLink class="text-sm leading-6" area="members" :parts="{}" :title="t('members.title')">{{
              t('playground.etcd.ring')
            }}</PlaceLink>
          </template>
        </div>
      </template>
    </UiTabs>
  </section>
</template>
