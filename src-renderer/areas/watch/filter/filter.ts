import { toText } from '@shared/bytes';
import { type CutBytes, type WatchQuery, watchQuery } from '@shared/contract/watch';
import {
  condition as conditionSchema,
  type KeyChangeKind,
  keyChanges,
  MAX_RULE_TEXT,
  noCondition,
} from '@shared/contract/watch-rules';
import { defineStore } from 'pinia';
import * as v from 'valibot';
import { computed, ref, watch } from 'vue';
import { useLogFilter } from '../../../lists/log/log-filter';
import { preferences } from '../../../settings/preferences';

/** The choices of the filter, and the changes they let through. */
export const changeChoices = {
  all: keyChanges,
  put: ['created', 'modified'],
  created: ['created'],
  modified: ['modified'],
  deleted: ['deleted'],
} as const satisfies Readonly<Record<string, readonly KeyChangeKind[]>>;
export type ChangeChoice = keyof typeof changeChoices;
export const changeChoiceNames = [
  'all',
  'put',
  'created',
  'modified',
  'deleted',
] as const satisfies readonly ChangeChoice[];

/** The choice that lets these changes through. */
export function changeChoiceOf(changes: readonly KeyChangeKind[]): ChangeChoice {
  return changeChoiceNames.find((name) => changeChoices[name].join() === changes.join()) ?? 'all';
}

/** This many bytes always fit into a pattern, with a star after them. */
const PATTERN_BYTES = MAX_RULE_TEXT / 4 - 1;

const noFilter = { typed: '', within: 'any', changes: 'all', condition: noCondition } as const;
const storedFilter = v.fallback(
  v.pipe(
    v.string(),
    v.parseJson(),
    v.object({
      typed: v.string(),
      within: watchQuery.entries.within,
      changes: v.picklist(changeChoiceNames),
      condition: conditionSchema,
    }),
  ),
  noFilter,
);
const preferenceOf = (watchId: string) => `quorate.watch.filter.${watchId}`;

/** Removes the filter of a watch that has ended. */
export function forgetFilter(watchId: string): void {
  preferences.set(preferenceOf(watchId), null);
}

/** The filter of the visible watch. Each watch has its own, which survives a restart. */
export const useWatchFilter = defineStore('watch-filter', () => {
  const common = useLogFilter();
  const { typed, mistake, bytes, form, condition } = common;
  const within = ref<WatchQuery['within']>('any');
  const changes = ref<ChangeChoice>('all');
  const grouped = ref(false);

  const narrows = computed(() => changes.value !== 'all' || common.narrows.value);
  /** The filter as the engine takes it. */
  const applied = computed(() => ({
    search: bytes.value,
    within: within.value,
    changes: [...changeChoices[changes.value]],
    condition: condition.value,
  }));

  /** Shows the changes of one key. A very long key is matched by its start. */
  function showKey(key: CutBytes): void {
    const start = toText(key.bytes.subarray(0, PATTERN_BYTES)).replace(
      /[*?[]/g,
      (wildcard) => `\\x${wildcard.charCodeAt(0).toString(16)}`,
    );
    form.value.key = key.size > PATTERN_BYTES ? `${start}*` : start;
  }

  /** Shows everything again, at once. */
  function clear(): void {
    changes.value = 'all';
    within.value = 'any';
    common.set('', noCondition);
  }

  /** The visible watch; empty for none. */
  const watchId = ref('');
  watch(
    watchId,
    (id) => {
      const stored = v.parse(storedFilter, preferences.get(preferenceOf(id)));
      common.set(stored.typed, stored.condition);
      within.value = stored.within;
      changes.value = stored.changes;
    },
    { immediate: true, flush: 'sync' },
  );
  watch(
    () =>
      JSON.stringify({
        typed: typed.value,
        within: within.value,
        changes: changes.value,
        condition: condition.value,
      }),
    (now) => {
      if (watchId.value === '') return;
      preferences.set(preferenceOf(watchId.value), now === JSON.stringify(noFilter) ? null : now);
    },
    { flush: 'sync' },
  );

  return {
    watchId,
    typed,
    within,
    changes,
    mistake,
    narrows,
    grouped,
    form,
    condition,
    applied,
    showKey,
    clear,
  };
});
