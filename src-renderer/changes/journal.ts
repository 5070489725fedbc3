import type { Change } from '@shared/contract/changes';
import { defineStore } from 'pinia';
import { computed, ref } from 'vue';
import { t } from '../i18n/text';
import { engine } from '../rpc/engine';
import { useLive } from '../rpc/live';
import { formatNumber } from '../words/format';

/** The user's own changes of keys, live, the newest first. */
export const useJournal = defineStore('journal', () => {
  const feed = useLive((signal) => engine.changes.journal({}, { signal }));
  const all = computed<readonly Change[]>(() => feed.state.value ?? []);
  const find = (id: string) => all.value.find((change) => change.id === id) ?? null;
  return {
    all,
    /** Whether their list is open. */
    isShown: ref(false),
    find,
    /** Whether a change that has ended is known to have written no key. */
    wroteNothing(id: string): boolean {
      const change = find(id);
      return change === null || (change.state === 'incomplete' && change.written === 0);
    },
  };
});

export function canGoOn({ state }: Change): boolean {
  return state === 'incomplete' || state === 'cutShort';
}

export function canUndo({ state, undo, written }: Change): boolean {
  return undo === 'possible' && state !== 'running' && (written > 0 || state === 'cutShort');
}

/** What a change did, such as "Deleted 12 keys". */
export function whatText({ kind, state, written, total }: Change): string {
  if (state === 'done') return t(`jobs.change.did.${kind}`, {}, written);
  const doing = t(`jobs.change.doing.${kind}`, {}, total);
  return state === 'running'
    ? doing
    : t(`changes.journal.${state}`, { doing, written: formatNumber(written) });
}
