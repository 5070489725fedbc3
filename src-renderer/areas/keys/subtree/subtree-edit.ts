import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { MAX_SUBTREE, type SubtreeEdit, type SubtreeKey } from '@shared/contract/keys';
import { computed, ref, shallowRef, watch } from 'vue';
import { announceChange } from '../../../changes/undo';
import { inTurn } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { isOtherCluster } from '../../../rpc/failure';
import { asConfirmed, type Sender } from '../../../rpc/wire';
import { jsonMistake } from '../../../values/json-text';
import { textIn } from '../../../values/value-mode';
import { formatBytes, formatNumber } from '../../../words/format';
import { wordToOverwrite } from '../drafts/kubernetes';
import { type Subtree, useSubtreeDrafts } from '../drafts/subtree-drafts';
import { guardedBy, movedLists, rebased } from './lists';
import { changesOf, fromYaml, type Texts, toYaml } from './subtree-yaml';

const utf8 = (text: string) => new TextEncoder().encode(text);

function subtreeOf(all: readonly SubtreeKey[], prefix: Uint8Array, delimiter: string): Subtree | null {
  const [keys, texts] = [new Map<string, SubtreeKey>(), new Map<string, string>()];
  for (const each of all) {
    const [path, value] = [textIn(each.key.subarray(prefix.length)), textIn(each.value)];
    // A Kubernetes object has a confirmation of its own before it is saved.
    if (path === null || value === null || wordToOverwrite(each) !== null) return null;
    keys.set(path, each);
    texts.set(path, value);
  }
  const yaml = toYaml(texts, delimiter);
  // Quoting joins the lines of a value, so the document can have too many invisible characters in one place although no value has.
  return textIn(utf8(yaml)) === null ? null : { keys, texts, yaml };
}

function isSame(one: Subtree, other: Subtree): boolean {
  const marks = ({ keys }: Subtree) =>
    [...keys.values()].map(({ clusterId, modRevision }) => [clusterId, modRevision]).join();
  return one.yaml === other.yaml && marks(one) === marks(other);
}

/** A number or a word may be JSON by chance, so only objects and arrays count. */
function breaksJson(before = '', after: string | null): boolean {
  return (
    after !== null && /^\s*[[{]/.test(before) && jsonMistake(before) === null && jsonMistake(after) !== null
  );
}

function reviewOf(base: Subtree, after: Texts, delimiter: string) {
  const changes = changesOf(base.texts, after);
  const created = [...changes.keys()].filter((path) => !base.texts.has(path)).length;
  const deleted = [...changes.values()].filter((value) => value === null).length;
  const moved = movedLists(base.texts, after, delimiter);
  const isAffected = (path: string) => changes.has(path) || moved.some((list) => path.startsWith(list));
  return {
    base,
    after,
    changes,
    guarded: guardedBy(base.texts, after, delimiter),
    /** A lease stays with its key, not with a value that moves to another key. */
    leased: [...base.keys].flatMap(([path, { lease }]) => (lease && isAffected(path) ? path : [])),
    /** The keys that were valid JSON, and no longer are. */
    broken: [...changes].flatMap(([path, value]) => (breaksJson(base.texts.get(path), value) ? path : [])),
    yaml: toYaml(after, delimiter),
    counts: { created, deleted, changed: changes.size - created - deleted },
  };
}

type Review = ReturnType<typeof reviewOf>;

function editOf({ base: { keys }, changes, guarded }: Review, prefix: Uint8Array): SubtreeEdit {
  const keyOf = (path: string) => Uint8Array.from([...prefix, ...utf8(path)]);
  const [first] = keys.values();
  return {
    prefix,
    clusterId: first?.clusterId,
    epoch: first?.epoch,
    changes: [...changes].map(([path, value]) => ({
      key: keyOf(path),
      value: value === null ? null : utf8(value),
      modRevision: keys.get(path)?.modRevision ?? '0',
      read: keys.get(path)?.value,
    })),
    guarded: guarded.map((folder) => ({
      prefix: keyOf(folder),
      keys: [...keys].flatMap(([path, { key, modRevision }]) =>
        path.startsWith(folder) ? { key, modRevision } : [],
      ),
    })),
  };
}

/** An edit of a folder as YAML: it is read, typed, reviewed and saved. */
export function useSubtreeEdit(connection: ConnectionRef, prefix: Uint8Array, treeDelimiter: string) {
  const { drafts, saves, discard } = useSubtreeDrafts();
  const id = JSON.stringify([connection, [...prefix]]);
  const delimiter = drafts.get(id)?.delimiter ?? treeDelimiter;
  const base = shallowRef(drafts.get(id)?.base ?? null);
  // After a conflict, the save of an earlier dialog moves the edit to the current keys.
  watch(
    () => drafts.get(id)?.base,
    (now) => (base.value = now ?? base.value),
  );
  const review = shallowRef<Review | null>(null);
  /** Why the last step did not go on, as a sentence. */
  const notice = ref<string | null>(null);
  const text = computed({
    get: () => drafts.get(id)?.text ?? base.value?.yaml ?? '',
    set(typed) {
      if (base.value && typed !== base.value.yaml)
        drafts.set(id, { connection, prefix, delimiter, base: base.value, text: typed });
      else drafts.delete(id);
    },
  });

  /** The keys as they were when a kept edit was opened again, and the base that they are newer than. */
  let newer: { readonly keys: Subtree; readonly than: Subtree | null } | null = null;

  /** Reads the keys of a kept edit again, for its next review. If that fails, the guards of the save still hold. */
  async function resume(): Promise<void> {
    const than = base.value;
    const all = await engine.keys.readSubtree({ connection, prefix }).catch(() => null);
    const keys = all && subtreeOf(all, prefix, delimiter);
    if (keys && than && !isSame(keys, than)) newer = { keys, than };
  }

  async function read(): Promise<Subtree | null> {
    const all = await engine.keys.readSubtree({ connection, prefix });
    const now = all && subtreeOf(all, prefix, delimiter);
    const limits = { keys: formatNumber(MAX_SUBTREE.keys), size: formatBytes(MAX_SUBTREE.bytes) };
    notice.value = now ? null : t(all ? 'subtree.unfit.binary' : 'subtree.unfit.large', limits);
    if (now) base.value = now;
    return now;
  }

  function startReview(): void {
    if (!base.value) return;
    const after = fromYaml(text.value, delimiter);
    if ('why' in after) {
      notice.value = t(`subtree.mistake.${after.why}`, { ...after });
      return;
    }
    if (newer?.than === base.value)
      showAgainst(newer.keys, { base: base.value, after }, t('subtree.changed'));
    else show(reviewOf(base.value, after, delimiter), null);
  }

  /** Opens a review, unless it is too large for one transaction. Each guarded list counts as a change. */
  function show(next: Review, note: string | null): void {
    const [n, limit] = [next.changes.size, MAX_SUBTREE.changes - next.guarded.length];
    notice.value = n > limit ? t('subtree.tooMany', { n: formatNumber(n), limit }) : note;
    review.value = n > limit ? null : next;
  }

  /** After a conflict or OTHER_CLUSTER, the same changes are up for review against the current keys. */
  async function save(reviewed: Review, sender: Sender): Promise<'saved' | 'conflict' | 'discarded'> {
    try {
      const result = await saves.run(id, (signal) =>
        engine.keys.writeSubtree(
          { connection, ...editOf(reviewed, prefix) },
          asConfirmed({ ...sender, signal }),
        ),
      );
      if (!result) return 'discarded';
      if (result.saved) {
        drafts.delete(id);
        const n = reviewed.changes.size;
        announceChange(result.change ?? null, { title: t('subtree.saved', { n }, n) });
        return 'saved';
      }
    } catch (failure) {
      if (isOtherCluster(failure)) await rebase(reviewed);
      throw failure;
    }
    await rebase(reviewed);
    return 'conflict';
  }

  async function rebase(reviewed: Review): Promise<void> {
    const now = await read();
    if (now) showAgainst(now, reviewed, t('subtree.conflict'));
    else notice.value = inTurn([t('subtree.conflict'), notice.value ?? '']);
  }

  /** Moves an edit to newer keys, and opens its review. `why` is the first sentence of the notice. */
  function showAgainst(now: Subtree, edit: Pick<Review, 'base' | 'after'>, why: string): void {
    const { keys, texts } = edit.base;
    const next = reviewOf(now, rebased(texts, edit.after, now.texts, delimiter), delimiter);
    base.value = now;
    text.value = next.yaml;
    const n = [...next.changes].filter(
      ([path, value]) => value !== null && keys.get(path)?.lease && !now.keys.has(path),
    ).length;
    show(next, inTurn([why, n > 0 ? t('subtree.leasedGone', { n }, n) : t('subtree.compared')]));
  }

  /** Drops the edit, and starts with what the cluster has. */
  async function restart(): Promise<void> {
    discard(id);
    base.value = null;
    await read();
  }

  const [isEdited, isSaving] = [computed(() => drafts.has(id)), computed(() => saves.has(id))];
  return { base, text, review, notice, isEdited, isSaving, restart, resume, startReview, save };
}
