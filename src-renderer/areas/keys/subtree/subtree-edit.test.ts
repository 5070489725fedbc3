import { createPinia, setActivePinia } from 'pinia';
import { beforeEach, expect, it, vi } from 'vitest';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { useSubtreeEdit } from './subtree-edit';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);

const { readSubtree, writeSubtree } = fakeEngine.keys;
const bytes = (text: string) => new TextEncoder().encode(text);
const folder = (values: Record<string, string>) =>
  Object.entries(values).map(([name, value]) => ({
    key: bytes(`f/${name}`),
    value: bytes(value),
    createRevision: '2',
    modRevision: '2',
    version: '1',
    lease: null,
  }));

beforeEach(() => {
  setActivePinia(createPinia());
  writeSubtree.mockResolvedValue({ saved: true });
});

it('a save names the value that each edited key had, because after a restore its revision can stand for another', async () => {
  readSubtree.mockResolvedValue(folder({ a: 'old', b: 'old' }));
  const edit = useSubtreeEdit({ kind: 'local', cluster: 'c' }, bytes('f/'), '/');
  await edit.restart();
  edit.text.value = 'a: mine\nb: old\nc: new\n';
  edit.startReview();
  if (edit.review.value) await edit.save(edit.review.value, { context: {} });
  expect(writeSubtree.mock.calls[0]?.[0].changes.map(({ read }) => read)).toEqual([bytes('old'), undefined]);
});

it('a folder is refused when its YAML joins more invisible characters in a line than the editor can draw', async () => {
  readSubtree.mockResolvedValue(folder({ a: `${'\x7f'.repeat(13)}\n`.repeat(3000) }));
  const edit = useSubtreeEdit({ kind: 'local', cluster: 'c' }, bytes('f/'), '/');
  await edit.restart();
  expect(edit.notice.value).toContain('Edit its keys one by one');
  expect(edit.text.value).toBe('');
});

it.each([
  ['1f', true],
  [null, false],
])(
  'a conflict over a deleted key with the lease %s warns that it comes back without one: %s',
  async (lease, warns) => {
    readSubtree.mockResolvedValueOnce(folder({ a: 'old' }).map((key) => ({ ...key, lease })));
    readSubtree.mockResolvedValueOnce([]);
    writeSubtree.mockResolvedValue({ saved: false });
    const edit = useSubtreeEdit({ kind: 'local', cluster: 'c' }, bytes('f/'), '/');
    await edit.restart();
    edit.text.value = 'a: mine\n';
    edit.startReview();
    if (edit.review.value) await edit.save(edit.review.value, { context: {} });
    expect(edit.notice.value?.includes('without a lease')).toBe(warns);
  },
);
