import type { SiteEntry, SiteState } from '@shared/contract/patterns';
import { createPinia, setActivePinia } from 'pinia';
import { expect, it, vi } from 'vitest';
import { shallowRef } from 'vue';
import { useConfigEditor } from './editor';

vi.mock('../../../rpc/engine', () => ({
  engine: { patterns: { change: () => Promise.resolve({ kind: 'saved', revision: '9' }) } },
}));

const entry: SiteEntry = {
  name: 'a',
  value: 'old',
  service: '',
  who: '',
  metadata: '',
  term: null,
  createRevision: '2',
  modRevision: '2',
  lease: null,
  since: null,
};
const state: SiteState = {
  status: 'live',
  failure: null,
  clusterId: '1',
  listedAt: 0,
  heldSince: null,
  history: [],
  entries: [entry],
};

it.each(['old', 'other'])(
  '%j, typed while a save is under way, is an edit of what was saved',
  async (value) => {
    setActivePinia(createPinia());
    const editor = useConfigEditor({ kind: 'remote', id: 'r' }, 'config/', () => state);
    editor.set('a', 'oops');
    const saving = editor.send(editor.drafts);
    editor.set('a', value);
    await saving;
    expect(editor.drafts).toMatchObject([{ value, modRevision: '9' }]);
  },
);

it('an edit is not saved over another value with the same mod revision, as after a restore', async () => {
  setActivePinia(createPinia());
  const now = shallowRef(state);
  const editor = useConfigEditor({ kind: 'remote', id: 'r' }, 'config/', () => now.value);
  editor.set('a', 'mine');
  now.value = { ...state, entries: [{ ...entry, value: 'theirs' }] };
  await editor.send(editor.drafts);
  expect(editor.refusal).toEqual({ kind: 'conflict' });
  expect(editor.drafts.map(editor.isOvertaken)).toEqual([true]);
  editor.drafts.forEach(editor.keepMine);
  await editor.send(editor.drafts);
  expect(editor.drafts).toEqual([]);
});
