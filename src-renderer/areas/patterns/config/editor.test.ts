import type { ChangeResult } from '@shared/contract/patterns';
import { createPinia, disposePinia, setActivePinia } from 'pinia';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { effectScope, shallowRef } from 'vue';
import { useOrphanedEdits } from '../../../connection/orphaned-edits';
import { toasts } from '../../../ui/overlays/toast';
import { sampleEntry, sampleSite } from '../site/site.fixture';
import { useConfigEditor } from './editor';

const change = vi.hoisted(() =>
  vi.fn<(input: unknown, options: { signal: AbortSignal }) => Promise<ChangeResult>>(() =>
    Promise.resolve({ kind: 'saved', revision: '9' }),
  ),
);
vi.mock('../../../rpc/engine', () => ({ engine: { patterns: { change } } }));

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

it('the page asks about an edit before it goes; Keys gets the edit when its connection is deleted', () => {
  const pinia = setActivePinia(createPinia());
  onTestFinished(() => {
    isRemoved.value = false;
    disposePinia(pinia);
  });
  const asks = () => !window.dispatchEvent(new Event('beforeunload', { cancelable: true }));
  useConfigEditor({ kind: 'remote', id: 'r' }, 'config/', () => state).set('a', 'new');
  expect(asks()).toBe(true);
  isRemoved.value = true;
  expect([...useOrphanedEdits().all.values()]).toMatchObject([{ key: 'config/a', value: 'new' }]);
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

describe('while a save waits for a leader', () => {
  const open = () => useConfigEditor({ kind: 'remote', id: 'r' }, 'config/', () => state);
  function holding() {
    setActivePinia(createPinia());
    let answer: (result: ChangeResult) => void = () => undefined;
    change.mockClear().mockImplementationOnce(
      (_, { signal }) =>
        new Promise((resolve, reject) => {
          answer = resolve;
          signal.addEventListener('abort', () => reject(new Error('aborted')));
        }),
    );
    const page = effectScope();
    const editor = page.run(open) ?? expect.unreachable();
    editor.set('a', 'mine');
    const saving = editor.send(editor.drafts);
    return { editor, page, saving, answer, isTakenBack: () => change.mock.lastCall?.[1].signal.aborted };
  }

  it.each([
    ['all edits', undefined],
    ['its edit', 'a'],
  ])('undoing %s takes it back, without an error', async (_, name) => {
    const { editor, saving, isTakenBack } = holding();
    editor.undo(name);
    expect(isTakenBack()).toBe(true);
    await saving;
    expect(editor).toMatchObject({ busy: false, error: null, drafts: [] });
  });

  it('typing, and undoing another edit, leave it alone', () => {
    const { editor, isTakenBack } = holding();
    editor.set('a', 'more');
    editor.set('b', '1');
    editor.undo('b');
    expect(isTakenBack()).toBe(false);
  });

  it('the page that is opened again is busy, and sends nothing twice', async () => {
    holding().page.stop();
    const editor = open();
    await editor.send(editor.drafts);
    expect([editor.busy, change.mock.calls.length]).toEqual([true, 1]);
  });

  it('a refusal after the page was left is a toast', async () => {
    const { page, saving, answer } = holding();
    page.stop();
    answer({ kind: 'conflict' });
    await saving;
    expect(toasts.value.at(-1)?.text).toContain('This attempt saved nothing');
  });
});

it.each([
  ['a later change', sampleSite([{ ...entry, value: 'theirs', modRevision: '10' }]), 'theirs'],
  ['another listing', { ...state, listedAt: 1 }, 'old'],
])('a save shows before its watch reports it, and gives way to %s', async (_what, later, value) => {
  setActivePinia(createPinia());
  const now = shallowRef(state);
  const editor = useConfigEditor({ kind: 'remote', id: 'r' }, 'config/', () => now.value);
  editor.set('a', 'mine');
  editor.set('b', 'new');
  await editor.send(editor.drafts);
  expect(['a', 'b'].map(editor.shown)).toEqual(['mine', 'new']);
  expect(editor.editOf('a', 'more').modRevision).toBe('9');
  now.value = later;
  expect(['a', 'b'].map(editor.shown)).toEqual([value, null]);
});
