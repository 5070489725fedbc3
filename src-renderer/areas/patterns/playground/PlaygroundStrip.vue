<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue';
import { t } from '../../../i18n/text';
import PlaceLink from '../../../navigation/PlaceLink.vue';
import UiSegmented from '../../../ui/form/UiSegmented.vue';
import { usePlaygrounds } from '../state/playgrounds';
import { useSites } from '../state/sites';

/** The clients of a playground, below the ring of the cluster that they use. */
const ClientCard = defineAsyncComponent(() => import('./ClientCard.vue'));
const playgrounds = usePlaygrounds();
const wanted = ref<string>(useSites().known.chosen?.pattern ?? '');
const shown = computed(
  () => playgrounds.all.find(({ pattern }) => pattern === wanted.value) ?? playgrounds.all[0],
);
const options = computed(() =>
  playgrounds.all.map(({ pattern }) => ({ value: pattern, label: t(`patterns.name.${pattern}`) })),
);
</script>

<template>
  <section v-if="shown" class="shrink-0 border-t border-line px-3 py-1.5" :aria-label="t('playground.title')">
    <div class="flex flex-wrap items-center justify-between gap-2 pb-1 text-sm">
      <PlaceLink
        class="leading-6"
        area="patterns"
        :parts="{ pattern: shown.pattern }"
        :title="t('patterns.title')"
        >{{ t('playground.of', { pattern: t(`patterns.name.${shown.pattern}`) }) }}</PlaceLink
      >
      <UiSegmented
        v-if="options.length > 1"
        :model-value="shown.pattern"
        :options="options"
        :label="t('playground.title')"
        @update:model-value="wanted = $event"
      />
    </div>
    <ul
      :key="shown.prefix"
      class="grid auto-cols-[220px] grid-flow-col gap-2 overflow-x-auto p-px"
      :aria-label="t('playground.clients')"
    >
      <ClientCard
        v-for="client in shown.clients"
        :key="client.name"
        :pattern="shown.pattern"
        :client="client"
      />
    </ul>
  </section>
</template>
