import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ChangeResult, Edit, SiteChange, SiteState } from '@shared/contract/patterns';
import { PLAYGROUND_PREFIX } from '@shared/contract/playground';
import { bytesOf } from '@shared/escaped-text';
import { defineStore } from 'pinia';
import { computed, markRaw, reactive, shallowReactive, shallowRef, watch } from 'vue';
import { announceChange } from '../../../changes/undo';
import { useConnection } from '../../../connection/current';
import { toWriteIn } from '../../../connection/needs';
import { useOrphanedEdits } from '../../../connection/orphaned-edits';
import { writeRefusal } from '../../../connection/refusal';
import { t } from '../../../i18n/text';
import { useAttempt } from '../../../actions/attempt';
import { cancellableCalls } from '../../../rpc/cancellable';
import { engine } from '../../../rpc/engine';
import { type Sender, asConfirmed } from '../../../rpc/wire';
import { askBeforeLeaving } from '../../../ui/form/unsaved';
import { showToast } from '../../../ui/overlays/toast';
import { withBreakSigns } from '../../../values/line-breaks';
import { formatNumber, sharedStart, shortened } from '../../../words/format';
import { useMasks } from './masks';
import { useEntries } from './entries';

/** A longer value needs a real editor. Characters. */
export const MAX_VALUE_LENGTH = 20_000;

/** An edit, the cluster that its key was read from, the value that it had there, and its lease there. */
export type Draft = Edit & {
  readonly clusterId: string;
  readonly read: string | null;
  readonly readLease: string | undefined;
};

interface Drafts {
  readonly connection: ConnectionRef;
  readonly prefix: string;
  readonly drafts: readonly Draft[];
}

/** The edits of each configuration and its change under way, which stay while the user looks at something else. */
const useDrafts = defineStore('patterns.drafts', () => {
  const all = shallowReactive(new Map<string, Drafts>());
  const current = useConnection();
  const orphaned = useOrphanedEdits();
  // A playground's settings are not worth keeping.
  const unsaved = () =>
    [...all].filter(([, { prefix, drafts }]) => drafts.length > 0 && !prefix.startsWith(PLAYGROUND_PREFIX));
  askBeforeLeaving(() => unsaved().length > 0);
  watch(
    () => unsaved().filter(([, { connection }]) => current.isRemoved(connection)),
    (removed) => {
      for (const [id, { connection, prefix, drafts }] of removed) {
        for (const { name, value } of drafts)
          if (value !== null) orphaned.all.set(id + name, { connection, key: prefix + name, value });
        all.delete(id);
      }
    },
    { flush: 'sync' },
  );
  /** The names of the drafts in the latest save. */
  const sentNames = new Map<string, readonly string[]>();
  return { all, saves: cancellableCalls(), sentNames };
});

export type ConfigEditor = ReturnType<typeof useConfigEditor>;

/** Edits a configuration. Values are escaped text, and null for no key. */
export function useConfigEditor(connection: ConnectionRef, prefix: string, state: () => SiteState) {
  const { all, saves, sentNames } = useDrafts();
  const id = prefix + JSON.stringify(connection);
  const drafts = computed({
    get: () => all.get(id)?.drafts ?? [],
    set: (now) => all.set(id, { connection, prefix, drafts: now }),
  });
  const { entries, noteSaved } = useEntries(state);
  const refusal = shallowRef<Exclude<ChangeResult, { kind: 'saved' }> | null>(null);
  /** What the latest change would have written, unless it came from the form: a rollback, or the end of a trial. */
  const besideForm = shallowRef<readonly Edit[] | null>(null);
  const problems = computed(() => (refusal.value?.kind === 'invalid' ? refusal.value.problems : []));
  const { error, attempt, isClosed } = useAttempt({ write: { does: 'save', name: prefix } });
  const busy = computed(() => saves.has(id));

  const saved = (name: string) => entries.value.get(name)?.value ?? null;
  const leaseOf = (name: string) => entries.value.get(name)?.lease ?? undefined;
  const draftOf = (name: string) => drafts.value.find((each) => each.name === name);
  /** An edit of the key as it is now. */
  const editOf = (name: string, value: string | null): Draft => ({
    name,
    value,
    modRevision: entries.value.get(name)?.modRevision ?? '0',
    clusterId: state().clusterId,
    read: saved(name),
    readLease: leaseOf(name),
  });
  /** After a restore the same mod revision can stand for another value, and etcd's guard would hold. */
  const isReplaced = ({ name, modRevision, read }: Draft) =>
    modRevision === editOf(name, null).modRevision && read !== saved(name);
  const isOfOtherHistory = (draft: Draft) => draft.clusterId !== state().clusterId || isReplaced(draft);

  /** Drops one edit or all, and takes back the save that has it, unless that was sent. */
  function undo(name?: string): void {
    if (sentNames.get(id)?.some((each) => name === undefined || each === name)) saves.cancel(id);
    drop(name);
  }

  function drop(name?: string): void {
    drafts.value = drafts.value.filter((each) => name !== undefined && each.name !== name);
    refusal.value = error.value = null;
  }

  function keep(draft: Draft): void {
    drop(draft.name);
    // While a save is under way, the old value is an edit, too.
    if (busy.value || draft.value !== saved(draft.name)) drafts.value = [...drafts.value, draft];
  }

  function refuse(why: NonNullable<typeof refusal.value>): void {
    refusal.value = why;
    if (isClosed())
      showToast({ tone: 'danger', title: shortened(prefix), text: t(`patterns.config.${why.kind}`) });
  }

  /** Drafts that were sent go when they are saved; what was typed meanwhile stays. */
  const write = (edits: readonly (Edit | Draft)[], canary?: string[], options?: Sender) =>
    attempt(async () => {
      if (busy.value) return;
      refusal.value = null;
      if (edits.some((each) => 'clusterId' in each && isReplaced(each))) {
        refuse({ kind: 'conflict' });
        return;
      }
      const { clusterId } =
        edits.find((each): each is Draft => 'clusterId' in each && each.clusterId !== state().clusterId) ??
        state();
      const names = drafts.value.filter((draft) => edits.includes(draft)).map(({ name }) => name);
      sentNames.set(id, names);
      besideForm.value = names.length > 0 ? null : edits;
      const change = { connection, prefix, clusterId, edits: [...edits], canary };
      const result = await saves.run(id, (signal) => engine.patterns.change(change, { ...options, signal }));
      if (!result) return;
      if (result.kind !== 'saved') {
        refuse(result);
        return;
      }
      if (!canary) noteSaved(edits, result.revision);
      drafts.value = drafts.value.flatMap((draft) => {
        const sent = canary ? undefined : edits.find(({ name }) => name === draft.name);
        if (edits.includes(draft) || sent?.value === draft.value) return [];
        return sent?.modRevision === draft.modRevision
          ? { ...draft, modRevision: sent.value === null ? '0' : result.revision, read: sent.value }
          : draft;
      });
      announceChange(result.change ?? null, {
        title: t('patterns.config.saved', { revision: formatNumber(result.revision) }),
      });
    });

  const isMasked = shallowRef(true);
  const { hasSecrets, maskedOf, noteSecret } = useMasks(state, () => drafts.value);

  /** A value in a few words, without its secrets while those are masked. A long one begins near its first difference from `other`. */
  function briefly(value: string | null, longest = 60, other: string | null = null): string {
    if (!value) return t(value === null ? 'patterns.history.none' : 'patterns.history.blank');
    const readable = (each: string) => withBreakSigns((isMasked.value && maskedOf(each)) || each);
    const text = readable(value);
    const same = other && other !== value && text.length > longest ? sharedStart(text, readable(other)) : 0;
    return shortened(same > longest / 2 ? `…${text.slice(same - longest / 4)}` : text, longest);
  }

  return reactive({
    connection: markRaw({ ...connection }),
    prefix,
    entries,
    drafts,
    refusal,
    busy,
    error,
    saved,
    draftOf,
    editOf,
    undo,
    send: (edits: readonly (Edit | Draft)[], canary?: string[]) => write(edits, canary),
    /** Sends edits that the user has confirmed in the review. */
    sendReviewed: (edits: readonly Draft[]) => write(edits, undefined, asConfirmed()),
    /** Why nothing can be saved, as a sentence; null when it can. */
    readOnly: computed(() => writeRefusal(toWriteIn(bytesOf(prefix)))),
    isMasked,
    hasSecrets,
    maskedOf,
    noteSecret,
    briefly,
    toggleSecrets: () => void (isMasked.value = !isMasked.value),
    /** What the schema refused in a field of the form. A refused rollback says nothing of the values that the form shows. */
    problemsOf: (name: string) =>
      besideForm.value ? [] : problems.value.filter((each) => each.name === name),
    /** The problems that none of the `fields` shows. `value` is the refused one, where the form does not have it. */
    problemsBeside: (fields: readonly string[]) =>
      problems.value
        .filter(({ name }) => besideForm.value !== null || !fields.includes(name))
        .map((each) => ({ ...each, value: besideForm.value?.find(({ name }) => name === each.name)?.value })),
    /** The value that the form shows. */
    shown: (name: string) => (draftOf(name) ?? { value: saved(name) }).value,
    /** Stays guarded by the revision that the first edit began with. */
    set: (name: string, value: string | null) => keep({ ...(draftOf(name) ?? editOf(name, value)), value }),
    /** Whether the key has changed since the edit began. A save whose outcome is unknown may have done that, too. */
    isOvertaken: (draft: Draft) =>
      !busy.value && (draft.modRevision !== editOf(draft.name, null).modRevision || isOfOtherHistory(draft)),
    isOfOtherHistory,
    /** What keeping the edit would do that its value does not show: leave a leased key permanent, or put it on a new lease. */
    leaseChangeOf({ name, value, readLease }: Draft): 'losesLease' | 'takesLease' | null {
      if (value === null || readLease === leaseOf(name)) return null;
      return leaseOf(name) === undefined ? 'losesLease' : 'takesLease';
    },
    keepMine: ({ name, value }: Draft) => keep(editOf(name, value)),
    /** The first key of a change that has another value by now. Such a change cannot be undone. */
    changedSince: ({ keys }: SiteChange) => keys.find(({ name, after }) => saved(name) !== after),
    /** The edits that undo a change. */
    reversalOf: ({ keys }: SiteChange) =>
      keys.map(({ name, before, lease }) => ({ ...editOf(name, before), lease })),
  });
}
