import { bytesEqual, toText } from '@shared/bytes';
import { needsSignIn } from '@shared/contract/base/refusals';
import type { KeyChange, KeyValue, PutResult } from '@shared/contract/keys';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, onScopeDispose, type Ref, ref, shallowRef, type ShallowRef, watch } from 'vue';
import { restAfterDrawing } from '../../../rpc/batch';
import { useLiveOf } from '../../../rpc/live';
import {
  asEdited,
  asReadOf,
  contentOf,
  decodedOf,
  type Draft,
  draftWith,
  edited,
  guardOf,
  inMode,
  isOutdated,
  isReplaced,
  isUnchanged,
  shownOf,
} from '../drafts/drafts';
import { WriteDeclined, failureOf } from '../../../rpc/failure';
import { engine } from '../../../rpc/engine';
import { announceChange } from '../../../changes/undo';
import { clearAfterSignIn } from '../../../connection/saved';
import { readAgainAfterOutage } from '../../../members/outage';
import { useStoppedCluster } from '../../../members/stopped';
import { asConfirmed, newSender, type Sender } from '../../../rpc/wire';
import { useKeys } from '../view/store';
import { decodedAhead } from '../../../values/decoded';
import { autoMode, type ValueMode, type ValueText } from '../../../values/value-mode';
import { t } from '../../../i18n/text';
import { showToast } from '../../../ui/overlays/toast';
import { announceConflict, announceFailedWrite } from '../../../words/announce';
import { type Arriving, getStartFirst } from '../value/start-first';
import { useValueView, type ValueView } from '../value/value-view';
import { type ChooseEncoding, encodeDraft, storedOf } from './encoding';
import { encodeErrorText } from './value-check';

/** What is known about a key: `absent` keeps its last state, if this window has seen it. */
export type KeyState =
  | { readonly kind: 'unread' }
  | { readonly kind: 'there'; readonly now: KeyValue }
  | {
      readonly kind: 'absent';
      readonly last: KeyValue | null;
      readonly revision: string;
      readonly clusterId?: string | undefined;
    };

export type SaveOutcome = 'saved' | 'conflict' | 'failed' | 'nothing';

export interface OpenKey {
  readonly state: Readonly<ShallowRef<KeyState>>;
  /** The start of its large value, while the state is `unread` and the rest is on its way. */
  readonly arriving: Readonly<ShallowRef<Arriving | null>>;
  /** Why it could not be read; null when it could. */
  readonly readError: Readonly<ShallowRef<unknown>>;
  /** The lease of the deleted key, if it is known to have ended. */
  readonly endedLease: Readonly<Ref<string | null>>;
  /** The mod revision to which the visible value was refreshed automatically; null when it was not. */
  readonly renewed: Readonly<Ref<string | null>>;
  readonly draft: Readonly<Ref<Draft | null>>;
  /** Whether the key in the cluster differs from the one the edit started from. */
  readonly outdated: Readonly<Ref<boolean>>;
  /** What the editor shows. */
  readonly view: ValueView;
  readonly saving: Readonly<Ref<boolean>>;
  /** The sender of its saves. */
  readonly sender: Sender;
  /** Why the latest save failed, until the user types. */
  readonly saveError: Readonly<ShallowRef<unknown>>;
  /** Why the edit does not fit its format, until the user types. */
  readonly misfit: Readonly<Ref<string | null>>;
  /** The bytes to store for an edit; null when the user chose none, or `misfit` or `saveError` says why. */
  readonly encode: (edit: Draft, choose: ChooseEncoding) => Promise<Uint8Array | null>;
  /** Replaces the unsaved edit. */
  readonly keep: (edit: Draft | null) => void;
  /** Makes these stored bytes an unsaved edit of the key as the user has seen it. */
  readonly load: (value: Uint8Array, seen: KeyValue | null) => void;
  readonly setMode: (mode: ValueMode) => void;
  /** Takes the editor's new text. Only one that comes from "Format" changes the stored layout of JSON. */
  readonly type: (text: string, by?: 'typing' | 'format') => void;
  /** Drops the unsaved edit, and takes back its save while that waits for a leader. */
  readonly discard: () => void;
  /** Turns the last value of a deleted key into an unsaved edit, to be saved as a new key. */
  readonly restore: () => void;
  readonly reload: () => Promise<void>;
  /**
   * Writes the edit if the key is unchanged since the edit started; for a deleted key, if it still does not
   * exist.
   */
  readonly save: (edit?: Draft) => Promise<SaveOutcome>;
  /** As `save`, for an edit whose diff the user has confirmed in a dialog that names the cluster. */
  readonly saveReviewed: (edit: Draft) => Promise<SaveOutcome>;
  /** Overwrites the key as the user has seen it in such a dialog, if that is still current. */
  readonly saveOver: (seen: KeyValue | null) => Promise<SaveOutcome>;
}

/** Why a key is read: something may have been missed, it changed, or the user wants it. The later say more. */
const WHYS = ['unsure', 'changed', 'asked'] as const;
type Why = (typeof WHYS)[number];

type Saved = Extract<PutResult, { kind: 'saved' }>;

const NOTHING = new Uint8Array(0);
/** A larger value that keeps changing could keep the window busy all the time. Bytes. */
const QUICK_TO_DRAW = 2000;
/** A larger value is not read again just because the watch has resumed: it would fill a narrow link. Bytes. */
const QUICK_TO_READ = 16_384;

/** Why the last save of an edit failed. The key says so again when it is reopened. */
const saveErrors = new WeakMap<Draft, unknown>();

/** One key that a window has open: the cluster's version, live, and the user's edit. Until the effect scope ends. */
export function useOpenKey(connection: ConnectionRef, key: Uint8Array): OpenKey {
  const keys = useKeys();
  const abort = new AbortController();
  onScopeDispose(() => abort.abort());

  const state = shallowRef<KeyState>({ kind: 'unread' });
  const readError = shallowRef<unknown>(null);
  const renewed = ref<string | null>(null);
  const current = computed(() => (state.value.kind === 'there' ? state.value.now : null));
  const draft = computed(() => keys.draftOf(connection, key));

  function take(now: KeyValue | null, revision: string, clusterId?: string): void {
    const before = state.value;
    if (now) {
      const changed = before.kind === 'there' && !isUnchanged(before.now, now);
      if (changed && !draft.value) renewed.value = now.modRevision;
      state.value = { kind: 'there', now };
      endedLease.value = null;
      const mine = draft.value && storedOf(draft.value);
      if (mine && bytesEqual(mine, now.value) && !keys.isSaving(connection, key)) {
        keys.keepDraft(connection, key, null);
        saveError.value = null;
        showToast({ tone: 'info', title: t('keys.unsaved.same', { key: toText(key) }) });
      }
    } else if (before.kind !== 'absent') {
      const last = before.kind === 'there' ? before.now : (draft.value?.base ?? null);
      state.value = { kind: 'absent', last, revision, clusterId };
      renewed.value = null;
      if (last?.lease) void learnIfEnded(last.lease);
    } else if (before.clusterId !== clusterId) state.value = { ...before, revision, clusterId };
  }

  const endedLease = ref<string | null>(null);
  /** A lease that ends deletes its keys before it is gone, in one step. */
  async function learnIfEnded(lease: string): Promise<void> {
    try {
      await engine.leases.countKeys({ connection, id: lease }, { signal: abort.signal });
    } catch (error) {
      if (failureOf(error)?.code === 'LEASE_NOT_FOUND') endedLease.value = lease;
    }
  }

  const arriving = shallowRef<Arriving | null>(null);
  let reading: Promise<void> | null = null;
  let next: Why | null = null;
  /**
   * Reads the key. Calls during a read cause only one more read, so a key that changes constantly costs one
   * read at a time.
   */
  function refresh(why: Why): Promise<void> {
    if (next === null || WHYS.indexOf(why) > WHYS.indexOf(next)) next = why;
    reading ??= read().finally(() => (reading = null));
    return reading;
  }
  async function read(): Promise<void> {
    for (let why = takeNext(); why; why = takeNext()) {
      try {
        const size = why === 'unsure' && (await isSame()) ? 0 : await get(why);
        readError.value = null;
        // The read shows that the user has signed in.
        const refusal = failureOf(saveError.value);
        if (refusal && needsSignIn(refusal.code)) saveError.value = null;
        if (why === 'changed' && size > QUICK_TO_DRAW) await restAfterDrawing();
      } catch (error) {
        arriving.value = null;
        if (!abort.signal.aborted) readError.value = error;
      }
    }
  }
  /** Returns how many bytes there are to show. */
  async function get(why: Why): Promise<number> {
    const wanted = { connection, key, revision: null, unasked: why !== 'asked', decode: true };
    const before = state.value;
    const isEmpty = before.kind === 'unread' && !draft.value;
    const answer = await (isEmpty
      ? getStartFirst(wanted, (start) => (arriving.value = start), abort.signal)
      : engine.keys.get(wanted, { signal: abort.signal }));
    arriving.value = null;
    // A save has overtaken the read, whose answer may be older.
    if (state.value !== before) {
      next ??= 'unsure';
      return 0;
    }
    if (answer.current) decodedAhead.set(answer.current.value, answer);
    take(answer.current, answer.revision, answer.clusterId);
    return (answer.decoded?.content ?? answer.current?.value ?? NOTHING).length;
  }
  function takeNext(): Why | null {
    const why = abort.signal.aborted ? null : next;
    next = null;
    return why;
  }
  /** Whether the cluster still has what is known here. Without its value, because that may be large. */
  async function isSame(): Promise<boolean> {
    if (!current.value) return false;
    return engine.keys.isAt({ connection, key, ...asReadOf(current.value) }, { signal: abort.signal });
  }

  const changes = useLiveOf(
    () => ({ connection, key }),
    (asked, signal) => engine.keys.changes(asked, { signal }),
  );
  const isKnown = (change: KeyChange) =>
    change?.kind === 'put' && change.revision === current.value?.modRevision;
  const saving = ref(false);
  /** An earlier pane of this key may have left a save that still waits. */
  const isSaving = computed(() => saving.value || keys.isSaving(connection, key));
  const sender = newSender();
  /** The last change that was reported during a save, whose answer may tell the same. */
  let duringSave: KeyChange = null;
  watch(changes.state, (change) => {
    if (saving.value) duringSave = change;
    else if (change?.kind === 'resumed' && (current.value?.value.length ?? 0) > QUICK_TO_READ)
      void refresh('unsure');
    else if (change && !isKnown(change)) void refresh('changed');
  });
  /** After a save, makes sure that no other change was missed. */
  function afterSave(outcome: SaveOutcome): void {
    const change = duringSave;
    duringSave = null;
    if (change ? !isKnown(change) : outcome === 'saved') void refresh(change ? 'changed' : 'unsure');
  }
  // Changes from before the stream opened, or while the link was lost, were not reported.
  let hasOpened = false;
  watch(changes.stale, (stale) => {
    if (stale) return;
    void refresh(hasOpened ? 'changed' : 'unsure');
    hasOpened = true;
  });
  void refresh('asked');

  const stopped = useStoppedCluster();
  const seen = keys.view?.seen;
  watch(state, (now) => {
    if (seen && now.kind !== 'unread') seen.value = now.kind === 'there' ? now.now : null;
  });
  watch(
    stopped,
    (cluster) => {
      const last = seen?.value;
      if (cluster && state.value.kind === 'unread' && last && bytesEqual(last.key, key))
        state.value = { kind: 'there', now: last };
    },
    { immediate: true },
  );
  readAgainAfterOutage(
    () => readError.value,
    () => refresh('changed'),
  );

  const known = computed(() => (state.value.kind === 'absent' ? state.value.last : current.value));
  const view = useValueView(
    connection,
    () => known.value,
    () => draft.value,
  );
  const { mode, chosenMode, shown } = view;

  const saveError = shallowRef<unknown>((draft.value && saveErrors.get(draft.value)) ?? null);
  clearAfterSignIn(saveError);
  function keepSaveError(): void {
    const edit = keys.draftOf(connection, key);
    if (edit) saveErrors.set(edit, saveError.value);
  }
  onScopeDispose(keepSaveError);
  const misfit = ref<string | null>(null);

  function keep(next: Draft | null): void {
    saveError.value = misfit.value = null;
    keys.keepDraft(connection, key, next);
  }

  function load(value: Uint8Array, seen: KeyValue | null, isHidden?: boolean): void {
    const base = current.value && seen;
    keep(
      base && bytesEqual(base.value, value)
        ? null
        : { ...draftWith(key, value, autoMode(value, key)), base, isHidden },
    );
  }

  async function encode(edit: Draft, choose?: ChooseEncoding): Promise<Uint8Array | null> {
    try {
      const mistake = await encodeDraft(connection, edit, choose);
      if (mistake) misfit.value = encodeErrorText(edit, mistake);
    } catch (error) {
      saveError.value = error;
    }
    return storedOf(edit);
  }

  async function write(over: KeyValue | null, sent: Draft | null, options: Sender): Promise<SaveOutcome> {
    if (!sent?.bytes || isSaving.value) return 'nothing';
    if (over && current.value && isReplaced(over, current.value)) return 'conflict';
    saving.value = true;
    saveError.value = null;
    let outcome: SaveOutcome = 'failed';
    try {
      const value = storedOf(sent) ?? (await encode(sent));
      if (!value) return outcome;
      const lease = over ? ({ kind: 'keep' } as const) : ({ kind: 'none' } as const);
      const guard = guardOf(over, state.value.kind === 'absent' ? state.value.clusterId : undefined);
      const wanted = { connection, key, value, lease, guard };
      const result = await keys.saveDraft(connection, key, (signal) =>
        engine.keys.put(wanted, { ...options, signal }),
      );
      if (!result) {
        outcome = 'nothing';
        return outcome;
      }
      if (result.kind === 'conflict') {
        if (result.current) take(result.current, result.current.modRevision);
        else await refresh('changed');
        outcome = draft.value ? 'conflict' : 'nothing';
        return outcome;
      }
      settle(sent, over, result);
      announceChange(result.change ?? null, { title: t('keys.unsaved.saved', { key: toText(key) }) });
      outcome = 'saved';
      return outcome;
    } catch (error) {
      if (error instanceof WriteDeclined) outcome = 'nothing';
      else saveError.value = error;
      return outcome;
    } finally {
      saving.value = false;
      afterSave(outcome);
      if (abort.signal.aborted) announce(outcome);
    }
  }

  /** A key known to be deleted is created, which overwrites nobody's value. */
  const save = (edit: Draft | null, options: Sender) =>
    write(state.value.kind === 'absent' ? null : (edit?.base ?? null), edit, options);

  /** A save can wait for a leader until long after the user has left the key. */
  function announce(outcome: SaveOutcome): void {
    keepSaveError();
    if (outcome === 'conflict') announceConflict(toText(key));
    if (saveError.value) announceFailedWrite(saveError.value, { does: 'save', name: toText(key) });
  }

  /** After a save, the key has what was written; later typing continues from there. */
  function settle(sent: Draft, over: KeyValue | null, saved: Saved): void {
    const { revision, clusterId } = saved;
    const now: KeyValue = {
      key,
      value: storedOf(sent) ?? NOTHING,
      createRevision: over?.createRevision ?? revision,
      modRevision: revision,
      version: String(BigInt(over?.version ?? 0) + 1n),
      clusterId,
      lease: over?.lease ?? null,
    };
    state.value = { kind: 'there', now };
    renewed.value = null;
    view.assume(now, sent.decoded?.steps ?? [], contentOf(sent) ?? NOTHING);
    if (sent.charset) view.showBy({ steps: [sent.charset], further: true });
    else chosenMode.value = sent.mode;
    const after = draft.value;
    if (!after) return;
    const next =
      after === sent
        ? null
        : edited(shownOf(after), key, now, after.mode, after.text, decodedOf(view.now.value));
    keys.keepDraft(connection, key, next);
  }

  return {
    state,
    arriving,
    readError,
    endedLease,
    renewed,
    draft,
    outdated: computed(
      () => draft.value !== null && state.value.kind !== 'unread' && isOutdated(draft.value, current.value),
    ),
    view,
    saving: isSaving,
    sender,
    saveError,
    misfit,
    encode,
    keep,
    load,
    setMode(next) {
      const now = draft.value;
      const changed = now && inMode(now, next);
      if (changed && changed !== now) keys.keepDraft(connection, key, changed);
      if (!now || changed !== now) chosenMode.value = next;
    },
    type(text, by) {
      const before: ValueText = by === 'format' ? { text, as: 'exact' } : shown.value;
      const from = current.value && view.now.value;
      const { base, decoded } = draft.value ?? { base: from?.of ?? null, decoded: decodedOf(from) };
      renewed.value = null;
      // The old value is an edit, too, while a save is about to replace it or the present one is not known.
      const mayDiffer = isSaving.value || state.value.kind === 'unread';
      const next =
        edited(before, key, base, mode.value, text, decoded) ??
        (mayDiffer ? asEdited(before, key, base, mode.value, text, decoded) : null);
      if (!next) chosenMode.value = mode.value;
      keep(next);
    },
    discard() {
      saveError.value = misfit.value = null;
      keys.discardDraft(connection, key);
    },
    restore: () => load(known.value?.value ?? NOTHING, null, view.isMasked.value),
    reload: () => refresh('asked'),
    save: (edit) => save(edit ?? draft.value, sender),
    saveReviewed: (edit) => save(edit, asConfirmed(sender)),
    saveOver: (over) => write(over, draft.value, asConfirmed(sender)),
  };
}
