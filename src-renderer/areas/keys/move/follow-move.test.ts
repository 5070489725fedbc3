import { toText } from '@shared/bytes';
import type { KeyValue } from '@shared/contract/keys';
import { describe, expect, it, vi } from 'vitest';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import type { Draft } from '../drafts/drafts';
import { createView } from '../view/view';
import { followMove } from './follow-move';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);

const bytes = (text: string) => new TextEncoder().encode(text);
const connection = { kind: 'local', cluster: 'c1' } as const;
const stored = (key: string, value: string, modRevision: string): KeyValue => ({
  key: bytes(key),
  value: bytes(value),
  createRevision: modRevision,
  modRevision,
  version: '1',
  lease: null,
});
const editOf = (key: string): Draft => ({
  key: bytes(key),
  base: stored(key, 'old', '5'),
  mode: 'text',
  text: `edit of ${key}`,
  bytes: bytes(`edit of ${key}`),
});

/** Follows the move of a/ to b/ while a/1 is open. `after` is what the cluster has then. */
async function follow(edited: string[], after: Record<string, string>) {
  fakeEngine.keys.get.mockImplementation(({ key }) => {
    const value = after[toText(key)];
    return Promise.resolve({
      current: value === undefined ? null : stored(toText(key), value, '9'),
      revision: '9',
    });
  });
  const kept = new Map(edited.map((key) => [key, editOf(key)]));
  const view = createView('c1');
  view.select({ kind: 'key', path: bytes('a/1') });
  await followMove(
    { connection, from: bytes('a/'), to: bytes('b/'), isKey: false },
    {
      drafts: [...kept.values()].map((draft) => ({ connection, connectionName: 'c1', draft, form: null })),
      draftOf: (_, key) => kept.get(toText(key)) ?? null,
      keepDraft: (_, key, draft) => void (draft ? kept.set(toText(key), draft) : kept.delete(toText(key))),
    },
    view,
  );
  const edits = [...kept].map(([key, { text, base }]) => `${key} at ${base?.modRevision}: ${text}`);
  return { edits, open: toText(view.selection.value?.path ?? bytes('')) };
}

describe('after a move', () => {
  it('the open key and its edit have the new name, and the edit can be saved', async () => {
    expect(await follow(['a/1'], { 'b/1': 'old' })).toEqual({
      edits: ['b/1 at 9: edit of a/1'],
      open: 'b/1',
    });
  });

  it('a key that was skipped stays open, with its edit', async () => {
    expect(await follow(['a/1'], { 'a/1': 'old', 'b/1': 'other' })).toEqual({
      edits: ['a/1 at 5: edit of a/1'],
      open: 'a/1',
    });
  });

  it('an edit still conflicts with what somebody else wrote before', async () => {
    expect((await follow(['a/1'], { 'b/1': 'theirs' })).edits).toEqual(['b/1 at 5: edit of a/1']);
  });

  it('an edit of the overwritten key is not replaced', async () => {
    expect((await follow(['a/1', 'b/1'], { 'b/1': 'old' })).edits).toEqual([
      'a/1 at 5: edit of a/1',
      'b/1 at 5: edit of b/1',
    ]);
  });
});
