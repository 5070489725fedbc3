<script setup lang="ts">
import { FolderSearch, RefreshCw, X } from '@lucide/vue';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { patternNames } from '@shared/contract/playground';
import { computed, watch } from 'vue';
import { useConnection } from '../../connection/current';
import { failureSentence } from '../../i18n/failure-text';
import { t } from '../../i18n/text';
import { useMembers } from '../../members/members';
import { readAgainAfterOutage } from '../../members/outage';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiIconButton from '../../ui/buttons/UiIconButton.vue';
import UiBadge from '../../ui/UiBadge.vue';
import UiRemedy from '../../ui/UiRemedy.vue';
import { formatClock } from '../../words/format';
import { patternIcons } from './state/icons';
import { usePlaygrounds } from './state/playgrounds';
import { isSame, useSites } from './state/sites';

/** The places where this cluster uses a pattern, and then the playgrounds. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const sites = useSites();
const playgrounds = usePlaygrounds();

const [current, members] = [useConnection(), useMembers()];
watch(
  [
    () => current.remote?.endpoints.join() ?? '',
    () => members.state?.rows.find(({ status, failure }) => status && !failure)?.status?.clusterId ?? null,
  ],
  ([endpoints, clusterId]) => sites.noteTarget(connection, { endpoints, clusterId }),
  // A switch of connections unmounts this list first, so it never notes the other connection's cluster.
  { immediate: true, flush: 'post' },
);

const search = () => sites.search(connection);
sites.refresh(connection);
readAgainAfterOutage(() => sites.known.error, search);

const groups = computed(() =>
  patternNames
    .map((pattern) => ({ pattern, choices: sites.listed.filter((each) => each.pattern === pattern) }))
    .filter(({ choices }) => choices.length > 0),
);
const lessons = patternNames.map((pattern) => ({ pattern, prefix: null }));
const ROW = 'min-h-7 w-full border-l-2 py-0.5 pr-2 text-left hover:bg-hover focus-visible:-outline-offset-2';
const marked = (isChosen: boolean) => [ROW, isChosen ? 'border-accent bg-hover' : 'border-transparent'];
const isBusy = computed(() => sites.known.search === 'busy');
const status = computed(() => {
  const { search: state, found, searched } = sites.known;
  const at = searched ? formatClock(searched.at) : '';
  return state === 'none' ? '' : t(`patterns.find.${state}`, { at }, found.length);
});
</script>

<template>
  <nav
    class="flex w-52 max-w-1/3 shrink-0 flex-col border-r border-line bg-surface 2xl:w-72"
    :aria-label="t('patterns.title')"
  >
    <div class="min-h-0 flex-1 overflow-y-auto py-2">
      <button
        type="button"
        class="pl-2.5"
        :class="marked(!sites.known.chosen)"
        :aria-current="!sites.known.chosen"
        @click="sites.showOverview(connection)"
      >
        {{ t('patterns.overview.title') }}
      </button>
      <div
        v-for="{ pattern, choices } in groups"
        :key="pattern"
        class="pt-2"
        role="group"
        :aria-label="t(`patterns.name.${pattern}`)"
      >
        <p class="flex min-h-7 items-center gap-2 px-3 text-sm font-semibold">
          <component
            :is="patternIcons[pattern]"
            class="size-4 shrink-0 text-ink-muted"
            aria-hidden="true"
          />{{ t(`patterns.name.${pattern}`) }}
        </p>
        <!-- Only rows in view are laid out: 600 prefixes in many scripts would take a second. -->
        <button
          v-for="choice in choices"
          :key="choice.prefix"
          type="button"
          class="block pl-[34px] [contain-intrinsic-block-size:auto_2.25rem] [content-visibility:auto]"
          :class="marked(isSame(choice, sites.known.chosen))"
          :aria-current="isSame(choice, sites.known.chosen)"
          :data-hint="choice.prefix"
          @click="sites.choose(connection, choice)"
        >
          <span class="line-clamp-3 font-mono text-xs break-all">{{ choice.prefix }}</span>
          <span v-if="choice.convention" class="block text-xs text-ink-muted">{{
            t(`patterns.convention.${choice.convention}`)
          }}</span>
        </button>
      </div>
    </div>
    <div class="space-y-1 border-t border-line p-2">
      <div class="flex items-center pl-1">
        <p
          class="flex-1 text-xs text-ink-muted"
          role="status"
          :data-hint="sites.known.error ? failureSentence(sites.known.error) : undefined"
        >
          {{ status }}
        </p>
        <UiIconButton
          size="sm"
          :icon="isBusy ? X : RefreshCw"
          :label="t(isBusy ? 'patterns.find.cancel' : 'patterns.find.again')"
          @click="isBusy ? sites.cancelSearch(connection) : search()"
        />
      </div>
      <UiRemedy class="w-full" :error="sites.known.error" />
      <UiButton class="w-full" :icon="FolderSearch" @click="sites.isAsking = true">{{
        t('patterns.open.button')
      }}</UiButton>
    </div>
    <div
      class="max-h-1/3 shrink-0 overflow-y-auto border-t border-line py-2"
      role="group"
      :aria-label="t('patterns.learn')"
    >
      <p class="px-3 pb-1 text-xs font-semibold text-ink-muted">{{ t('patterns.learn') }}</p>
      <button
        v-for="lesson in lessons"
        :key="lesson.pattern"
        type="button"
        class="flex items-center gap-2 pl-2.5"
        :class="marked(isSame(lesson, sites.known.chosen))"
        :aria-current="isSame(lesson, sites.known.chosen)"
        @click="sites.choose(connection, lesson)"
      >
        <component
          :is="patternIcons[lesson.pattern]"
          class="size-4 shrink-0 text-ink-muted"
          aria-hidden="true"
        />
        <span class="flex flex-1 flex-wrap items-center justify-between gap-x-1">
          {{ t(`patterns.name.${lesson.pattern}`) }}
          <UiBadge v-if="playgrounds.of(lesson.pattern)" tone="neutral">{{
            t('playground.running')
          }}</UiBadge>
        </span>
      </button>
    </div>
  </nav>
</template>
