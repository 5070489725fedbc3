<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { patternNames } from '@shared/contract/playground';
import { computed } from 'vue';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import { patternIcons } from './state/icons';
import { useSites } from './state/sites';

/** The first page: where the cluster uses the patterns, and then the playgrounds. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const current = useConnection();
const sites = useSites();

/** The list beside this page has them all. */
const MAX_CARDS = 12;
const sections = computed(() => {
  const { search, found } = sites.known;
  const more = sites.listed.length - MAX_CARDS;
  const none = search === 'done' || search === 'partly' ? t('patterns.overview.none') : '';
  const searching = search === 'busy' ? t('patterns.find.busy') : none;
  const rest = more > 0 ? t('patterns.history.more', {}, more) : '';
  return [
    {
      title: t('patterns.overview.found', { cluster: current.name }),
      note: found.length === 0 ? searching : rest,
      cards: sites.listed.slice(0, MAX_CARDS),
    },
    {
      title: t('patterns.learn'),
      note: t('patterns.overview.learn'),
      cards: patternNames.map((pattern) => ({ pattern, prefix: null, convention: null })),
    },
  ];
});
</script>

<template>
  <div class="min-h-0 flex-1 space-y-8 overflow-y-auto px-6 py-4">
    <section v-for="{ title, note, cards } in sections" :key="title" class="max-w-4xl space-y-2">
      <h2 class="text-lg font-semibold">{{ title }}</h2>
      <div
        v-if="cards.length > 0"
        class="grid grid-cols-[repeat(auto-fill,minmax(min(20rem,100%),1fr))] gap-2"
      >
        <button
          v-for="card in cards"
          :key="`${card.pattern} ${card.prefix}`"
          type="button"
          class="flex gap-3 rounded-lg border border-line bg-surface px-3 py-2 text-left hover:bg-hover"
          @click="sites.choose(connection, card)"
        >
          <component
            :is="patternIcons[card.pattern]"
            class="mt-0.5 size-4 shrink-0 text-ink-muted"
            aria-hidden="true"
          />
          <span v-if="card.prefix === null" class="min-w-0">
            <span class="block font-medium">{{ t(`patterns.name.${card.pattern}`) }}</span>
            <span class="text-sm text-ink-muted">{{ t(`playground.question.${card.pattern}`) }}</span>
          </span>
          <span v-else class="min-w-0">
            <span class="line-clamp-2 font-mono break-all">{{ card.prefix }}</span>
            <span class="flex flex-wrap gap-x-3 text-sm text-ink-muted">
              <span>{{ t(`patterns.name.${card.pattern}`) }}</span>
              <span v-if="card.convention">{{ t(`patterns.convention.${card.convention}`) }}</span>
            </span>
          </span>
        </button>
      </div>
      <p v-if="note" class="text-ink-muted">{{ note }}</p>
    </section>
  </div>
</template>
