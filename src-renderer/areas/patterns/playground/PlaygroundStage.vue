<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import { isAudience } from '../../../navigation/presenting';
import { patternIcons } from '../state/icons';
import { usePlaygrounds } from '../state/playgrounds';
import { lookOf } from './client-look';

/** Each playground in one line, by the client that matters most. The audience URL shows no keys, and so none of this. */
defineOptions({ inheritAttrs: false });
const playgrounds = isAudience ? null : usePlaygrounds();
const tiles = computed(() =>
  (playgrounds?.all ?? []).map(({ pattern, clients }) => {
    const client = clients.find(
      ({ pid, belief }) => pid !== null && ['holding', 'releasing', 'watching'].includes(belief.phase),
    );
    if (!client) return { pattern, text: '–' };
    const state = client.role === 'consumer' ? t('playground.calls', client.belief) : lookOf(client).text;
    return { pattern, text: `${client.name}: ${state}` };
  }),
);
</script>

<template>
  <ul
    v-if="tiles.length > 0"
    class="flex shrink-0 gap-[0.7em] px-[1.33em] pb-[0.6em] text-[0.75em]"
    :aria-label="t('playground.clients')"
  >
    <li
      v-for="{ pattern, text } in tiles"
      :key="pattern"
      class="min-w-0 flex-1 rounded-xl border border-line bg-surface px-[0.7em] py-[0.3em]"
    >
      <p class="flex items-center gap-[0.4em] font-semibold">
        <component :is="patternIcons[pattern]" class="size-[1em] text-ink-muted" aria-hidden="true" />{{
          t(`patterns.name.${pattern}`)
        }}
      </p>
      <p class="truncate">{{ text }}</p>
    </li>
  </ul>
</template>
