<script setup lang="ts" generic="Row">
import { computed, ref } from 'vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { formatNumber } from '../../../words/format';

/** A titled list that draws only its first rows until the user asks for all. The default slot draws a row. */
const { title, rows, none } = defineProps<{
  title: string;
  rows: readonly Row[];
  /** What it says when there are no rows. */
  none: string;
}>();
const FIRST = 50;
const isWhole = ref(false);
const shown = computed(() => (isWhole.value ? rows : rows.slice(0, FIRST)));
</script>

<template>
  <section>
    <h3 class="pb-1 text-sm font-medium">{{ title }}</h3>
    <ul v-if="rows.length > 0" :aria-label="title" class="divide-y divide-line border-y border-line text-sm">
      <li
        v-for="(row, index) in shown"
        :key="index"
        class="flex min-h-7 items-center gap-2 py-0.5 wrap-anywhere"
      >
        <slot :row="row" />
      </li>
    </ul>
    <p v-else class="text-sm text-ink-muted">{{ none }}</p>
    <UiButton v-if="shown.length < rows.length" class="mt-2" size="sm" @click="isWhole = true">{{
      t('access.showAll', { n: formatNumber(rows.length) })
    }}</UiButton>
  </section>
</template>
