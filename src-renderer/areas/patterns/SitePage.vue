<script setup lang="ts">
import { Plus, Square } from '@lucide/vue';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { Site, SiteState } from '@shared/contract/patterns';
import { firstClients, type PlaygroundState } from '@shared/contract/playground';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import { useStoppedCluster } from '../../members/stopped';
import { engine } from '../../rpc/engine';
import { useLive } from '../../rpc/live';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiFailure from '../../ui/UiFailure.vue';
import ClientCard from './playground/ClientCard.vue';
import PlaygroundLessons from './playground/PlaygroundLessons.vue';
import SharedCounter from './playground/SharedCounter.vue';
import ShowProgram from './ShowProgram.vue';
import SiteBoard from './SiteBoard.vue';
import { usePlaygrounds } from './state/playgrounds';

/** One site. A playground is a site like any other, with its clients above it. */
const { connection, site, playground } = defineProps<{
  connection: ConnectionRef;
  site: Site;
  playground: PlaygroundState | null;
}>();
const playgrounds = usePlaygrounds();
const stopped = useStoppedCluster();
const { pattern } = site;
const feed = useLive((signal) => engine.patterns.watch({ connection, site }, { signal }), { paced: true });

/** The key of a lock has no value, so only the playground knows whose it is. */
function named(who: string): string {
  return (pattern === 'lock' && playground?.clients.find(({ belief }) => belief.lease === who)?.name) || who;
}
const state = computed((): SiteState | null => {
  const told = feed.state.value;
  if (!told || told.status === 'loading') return null;
  return {
    ...told,
    status: feed.stale.value ? 'stale' : told.status,
    entries: told.entries.map((entry) => ({ ...entry, who: named(entry.who) })),
  };
});
const failure = computed(() => feed.error.value ?? feed.state.value?.failure);
</script>

<template>
  <div class="@container flex min-h-0 flex-1 flex-col gap-2 overflow-y-auto px-3 pt-2 pb-3">
    <header class="flex shrink-0 flex-wrap items-center gap-2">
      <h2 class="text-lg font-semibold">{{ t(`patterns.name.${pattern}`) }}</h2>
      <p
        class="min-w-0 flex-1 basis-0 truncate font-mono text-xs text-ink-muted select-text"
        :data-hint="site.prefix"
      >
        {{ site.prefix }}
      </p>
      <UiButton
        v-for="role in playground ? new Set(firstClients[pattern]) : []"
        :key="role"
        :icon="Plus"
        @click="playgrounds.add(pattern, role)"
        >{{ t(`playground.add.${role}`) }}</UiButton
      >
      <ShowProgram v-if="playground" :site="site" />
      <UiButton
        v-if="playground"
        :icon="Square"
        :aria-label="t('playground.stop')"
        @click="playgrounds.stop(pattern)"
        >{{ t('workload.action.stopShort') }}</UiButton
      >
    </header>
    <template v-if="playground">
      <PlaygroundLessons :playground="playground" />
      <ul
        class="grid shrink-0 grid-cols-[repeat(auto-fit,minmax(170px,1fr))] gap-2"
        :aria-label="t('playground.clients')"
      >
        <ClientCard
          v-for="client in playground.clients"
          :key="client.name"
          :pattern="pattern"
          :client="client"
          :latest="state?.history[0]?.revision"
        />
      </ul>
      <SharedCounter
        v-if="pattern === 'election' || pattern === 'lock'"
        :pattern="pattern"
        :resource="playground.resource"
      />
    </template>
    <SiteBoard v-if="state" :connection="connection" :site="site" :state="state" :playground="playground" />
    <p v-else-if="!failure" class="m-auto text-ink-muted" role="status">{{ t('patterns.status.loading') }}</p>
    <UiFailure v-if="failure && !stopped" class="shrink-0" tone="warn" :error="failure" />
  </div>
</template>
