<script setup lang="ts">
import { Play, Zap } from '@lucide/vue';
import { type PlaygroundState, wayBack } from '@shared/contract/playground';
import { computed } from 'vue';
import { commands, runCommand } from '../../../actions/commands';
import { isSameConnection } from '../../../connection/choice';
import { useConnection } from '../../../connection/current';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { useMembers } from '../../../members/members';
import PlaceLink from '../../../navigation/PlaceLink.vue';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiTabs from '../../../ui/UiTabs.vue';
import { usePlaygrounds } from '../state/playgrounds';
import { actionIcons } from './client-actions';
import { type Lesson, lessons } from './lessons';

/** Things to try in a playground: what will happen, a button that causes it, and buttons that undo it. */
const { playground } = defineProps<{ playground: PlaygroundState }>();
const playgrounds = usePlaygrounds();
const connection = useConnection();
const members = useMembers();

const { pattern, prefix } = playground;
const all: readonly Lesson[] = lessons[pattern];
const tabs = computed(() =>
  all.map(({ id }, index) => ({
    id,
    label: `${index + 1}. ${t(`playground.lesson.${id}.title`)}`,
  })),
);
const open = computed({
  get: () => playgrounds.lessons.get(prefix) ?? lessons[pattern][0].id,
  set: (id) => playgrounds.lessons.set(prefix, id),
});

const begin = (lesson: Lesson) =>
  playgrounds.teach(pattern, async (to) => {
    if ('checksTokens' in lesson) await engine.patterns.fence({ ...to, checksTokens: lesson.checksTokens });
    if ('action' in lesson) await engine.patterns.act({ ...to, client: null, action: lesson.action });
    // The command kills in the current cluster, which may be another one by now.
    else if (isSameConnection(to.connection, connection.ref)) runCommand('local.killLeader');
  });

const waysBack = computed(() =>
  playground.clients.flatMap((client) => {
    const action = wayBack(client);
    return action ? { name: client.name, action } : [];
  }),
);
const away = computed(() => formatList(waysBack.value.map(({ name }) => name)));
const hasButton = (lesson: Lesson) =>
  'action' in lesson || (lesson.id === 'failover' && !!connection.cluster);
const leader = computed(() => members.state?.leader);
const hasStoppedNodes = computed(() => commands.value.some(({ id }) => id === 'local.startRest'));
const etcdText = computed(() => {
  if (!connection.cluster) return t('playground.etcd.remote');
  if (!leader.value) return t('playground.etcd.vacant');
  return t(hasStoppedNodes.value ? 'playground.etcd.weakened' : 'playground.etcd.led', leader.value);
});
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
            :busy="playgrounds.isBusy(pattern, 'lesson')"
            @click="begin(lesson)"
            >{{ t(`playground.lesson.${lesson.id}.button`) }}</UiButton
          >
          <UiButton
            v-else-if="lesson.id === 'failover' && connection.cluster"
            variant="primary"
            :icon="Zap"
            :disabled="!leader || hasStoppedNodes"
            :busy="playgrounds.isBusy(pattern, 'lesson')"
            @click="begin(lesson)"
            >{{ t('playground.lesson.failover.button') }}</UiButton
          >
          <UiButton
            v-if="hasStoppedNodes && lesson.id === 'failover'"
            :icon="Play"
            @click="runCommand('local.startRest')"
            >{{ t('local.header.startRest') }}</UiButton
          >
          <UiButton
            v-for="{ name, action } in waysBack"
            :key="name"
            :icon="actionIcons[action]"
            @click="playgrounds.act(pattern, name, action)"
            >{{ t(`playground.action.${action}`, { name }) }}</UiButton
          >
          <span v-if="away && hasButton(lesson)" class="text-sm text-ink-muted">{{
            t('playground.bringsBack', { names: away })
          }}</span>
          <template v-if="lesson.id === 'failover'">
            <span class="flex-1 text-sm text-ink-muted" role="status">{{ etcdText }}</span>
            <PlaceLink class="text-sm leading-6" area="members" :parts="{}" :title="t('members.title')">{{
              t('playground.etcd.ring')
            }}</PlaceLink>
          </template>
        </div>
      </template>
    </UiTabs>
  </section>
</template>
