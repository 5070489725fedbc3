<script setup lang="ts">
import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { KeyDiff } from '@shared/contract/base/writes';
import { computed, ref } from 'vue';
import { t } from '../../i18n/text';
import KeyText from '../../values/KeyText.vue';
import ValueDiff from '../../values/ValueDiff.vue';
import { formatNumber } from '../../words/format';

/** The first of the `count` keys that a write changes, and the diff of the chosen one. */
const { keys, count } = defineProps<{ connection: ConnectionRef; keys: readonly KeyDiff[]; count: number }>();

const TONES = {
  created: 'text-ok',
  changed: 'text-warn',
  written: 'text-warn',
  deleted: 'text-danger',
} as const;

function changeOf({ before, after }: KeyDiff): keyof typeof TONES {
  if (after === null) return 'deleted';
  if (before === 'unknown') return 'written';
  return before === null ? 'created' : 'changed';
}

const rows = computed(() =>
  keys.map((diff) => {
    const side = (state: KeyDiff['before']) =>
      state === null || state === 'unknown' ? null : { ...state, key: diff.key };
    const unknown = (['before', 'after'] as const).filter((name) => diff[name] === 'unknown');
    const notes = unknown.map((name) => t(`guards.confirm.unknown.${name}`));
    if (diff.before === null && diff.after === null) notes.push(t('guards.confirm.absent'));
    return {
      name: toText(diff.key),
      change: changeOf(diff),
      before: side(diff.before),
      after: side(diff.after),
      notes,
    };
  }),
);
const chosen = ref(0);
const shown = computed(() => rows.value[chosen.value]);
</script>

<template>
  <ul
    v-if="count > 1"
    class="max-h-32 shrink-0 overflow-y-auto rounded-md border border-line"
    :aria-label="t('guards.confirm.keys')"
  >
    <li v-for="({ name, change }, index) in rows" :key="index">
      <button
        type="button"
        class="flex h-6 w-full items-center gap-2 px-2 text-left text-xs hover:bg-hover focus-visible:-outline-offset-2 aria-pressed:bg-accent/10"
        :aria-pressed="index === chosen"
        @click="chosen = index"
      >
        <span class="w-16 shrink-0 font-medium" :class="TONES[change]">{{
          t(`guards.confirm.change.${change}`)
        }}</span>
        <KeyText class="truncate font-mono" :text="name" one-line />
      </button>
    </li>
    <li v-if="count > rows.length" class="px-2 py-1 text-xs text-ink-muted">
      {{ t('guards.confirm.more', { n: formatNumber(count - rows.length) }) }}
    </li>
  </ul>
  <div v-if="shown" class="h-[min(320px,40vh)]">
    <ValueDiff
      :connection="connection"
      :before="shown.before"
      :after="shown.after"
      :before-label="t('guards.confirm.before')"
      :after-label="t('guards.confirm.after')"
    >
      <p class="max-h-12 overflow-y-auto text-xs break-all">
        <span class="mr-2 font-medium" :class="TONES[shown.change]">{{
          t(`guards.confirm.change.${shown.change}`)
        }}</span>
        <KeyText class="font-mono font-medium select-text" :text="shown.name" />
      </p>
      <p v-for="note in shown.notes" :key="note" class="text-xs text-warn">{{ note }}</p>
    </ValueDiff>
  </div>
</template>
