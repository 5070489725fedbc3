import { createPinia, disposePinia, setActivePinia } from 'pinia';
import { expect, it, onTestFinished, vi } from 'vitest';
import { shallowRef } from 'vue';
import { sampleEntry, sampleSite } from '../site/site.fixture';
import { useConfigEditor } from './editor';

vi.mock('../../../rpc/engine', () => ({
  engine: { patterns: { change: () => Promise.resolve({ kind: 'saved', revision: '9' }) } },
}));

const isRemoved = shallowRef(false);
vi.mock('../../../connection/current', () => ({
  useConnection: () => ({ isRemoved: () => isRemoved.value }),
}));

const entry = sampleEntry({ name: 'a', value: 'old' });
const state = sampleSite([entry]);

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

it('the page asks about an edit before it goes, unless its connection is deleted', () => {
  const pinia = setActivePinia(createPinia());
  onTestFinished(() => {
    isRemoved.value = false;
    disposePinia(pinia);
  });
  const asks = () => !window.dispatchEvent(new Event('beforeunload', { cancelable: true }));
  useConfigEditor({ kind: 'remote', id: 'r' }, 'config/', () => state).set('a', 'new');
  expect(asks()).toBe(true);
  isRemoved.value = true;
  expect(asks()).toBe(false);
});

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
