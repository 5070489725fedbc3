import { bytesEqual, startsWith } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { KeyValue } from '@shared/contract/keys';
import { isSameConnection } from '../../../connection/choice';
import { engine } from '../../../rpc/engine';
import type { Draft } from '../drafts/drafts';
import type { useKeys } from '../view/store';
import type { KeysView } from '../view/view';

type Drafts = Pick<ReturnType<typeof useKeys>, 'drafts' | 'draftOf' | 'keepDraft'>;

/** A move that was applied. With `isKey`, `from` is the only key; otherwise it is a prefix. */
export interface Move {
  readonly connection: ConnectionRef;
  readonly from: Uint8Array;
  readonly to: Uint8Array;
  readonly isKey: boolean;
}

/**
 * Takes unsaved edits, and the open tabs, along to their new names. The cluster tells which keys did move, because the review may
 * have left some out.
 */
export async function followMove(
  move: Move,
  keys: Drafts,
  view: Pick<KeysView, 'tabs' | 'reveal'>,
): Promise<void> {
  const { connection } = move;
  const edited = keys.drafts.filter(
    (each) =>
      isSameConnection(each.connection, connection) &&
      keys.draftOf(connection, each.draft.key) === each.draft,
  );
  for (const { draft } of edited) {
    const now = await movedKey(move, draft.key);
    // The user may have typed meanwhile. An edit of the key that was overwritten keeps its place, and so does this one.
    const latest = keys.draftOf(connection, draft.key);
    if (!now || !latest || keys.draftOf(connection, now.key)) continue;
    keys.keepDraft(connection, now.key, rebased(latest, now));
    keys.keepDraft(connection, draft.key, null);
  }

  const { tabs } = view;
  for (const tab of tabs.all.value) {
    const path =
      tab.kind === 'key' ? (await movedKey(move, tab.path))?.key : await movedFolder(move, tab.path);
    if (!path) continue;
    if (tabs.current.value?.id === tab.id) view.reveal(path);
    tabs.rename(tab, path);
  }
}

function newName({ from, to, isKey }: Move, path: Uint8Array): Uint8Array | null {
  const isMoved = isKey ? bytesEqual(path, from) : startsWith(path, from);
  const name = new Uint8Array([...to, ...path.subarray(from.length)]);
  return isMoved && name.length > 0 ? name : null;
}

/** The key under its new name; null when it stayed. */
async function movedKey(move: Move, key: Uint8Array): Promise<KeyValue | null> {
  const read = async (wanted: Uint8Array) =>
    (await engine.keys.get({ connection: move.connection, key: wanted, revision: null, unasked: true }))
      .current;
  const name = newName(move, key);
  return name && !(await read(key)) ? read(name) : null;
}

/** The new name of a folder that no key is left in. */
async function movedFolder(move: Move, prefix: Uint8Array): Promise<Uint8Array | null> {
  const name = move.isKey ? null : newName(move, prefix);
  if (!name || startsWith(name, prefix)) return name;
  const { count } = await engine.keys.countPrefix({ connection: move.connection, prefix });
  return count === 0 ? name : null;
}

/** If somebody changed the value since the edit began, the edit keeps its old base, so that its save still conflicts. */
function rebased(draft: Draft, now: KeyValue): Draft {
  const { base } = draft;
  const { key } = now;
  return { ...draft, key, base: base && (bytesEqual(base.value, now.value) ? now : { ...base, key }) };
}
