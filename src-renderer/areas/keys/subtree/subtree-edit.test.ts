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

async function reviewed(yaml: string) {
  const edit = useSubtreeEdit({ kind: 'local', cluster: 'c' }, bytes('f/'), '/');
  await edit.restart();
  edit.text.value = yaml;
  edit.startReview();
  return edit;
}

beforeEach(() => {
  setActivePinia(createPinia());
  writeSubtree.mockResolvedValue({ saved: true });
});

it('a save names the value that each edited key had, because after a restore its revision can stand for another', async () => {
  readSubtree.mockResolvedValue(folder({ a: 'old', b: 'old' }));
  const edit = await reviewed('a: mine\nb: old\nc: new\n');
  if (edit.review.value) await edit.save(edit.review.value, { context: {} });
  expect(writeSubtree.mock.calls[0]?.[0].changes.map(({ read }) => read)).toEqual([bytes('old'), undefined]);
});

it('a save names the history in which the folder was read', async () => {
  readSubtree.mockResolvedValue(folder({ a: 'old' }).map((key) => ({ ...key, epoch: 3 })));
  const edit = await reviewed('a: old\nb: new\n');
  if (edit.review.value) await edit.save(edit.review.value, { context: {} });
  expect(writeSubtree.mock.lastCall?.[0].epoch).toBe(3);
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
    const edit = await reviewed('a: mine\n');
    if (edit.review.value) await edit.save(edit.review.value, { context: {} });
    expect(edit.notice.value?.includes('without a lease')).toBe(warns);
  },
);

it('the review names a leased key that gets the value of the next item', async () => {
  const leased = folder({ 0: 'temporary' }).map((key) => ({ ...key, lease: '1f' }));
  readSubtree.mockResolvedValue([...leased, ...folder({ 1: 'permanent' })]);
  expect((await reviewed('- permanent')).review.value?.leased).toEqual(['0']);
});

it.each([
  ['removes an item', '{ l: [[c, d]], m: { 1: a, 2: b } }', ['l/']],
  ['removes the last item', '{ l: [[a, b]], m: { 1: a, 2: b } }', ['l/']],
  ['appends an item', '{ l: [[a, b], [c, d], e], m: { 1: a, 2: b } }', ['l/']],
  ['changes one item', '{ l: [[a, x], [c, d]], m: { 1: a, 2: b } }', ['l/0/']],
  ['swaps inner items', '{ l: [[b, a], [c, d]], m: { 1: a, 2: b } }', ['l/0/']],
  ['changes a mapping of numbers', '{ l: [[a, b], [c, d]], m: { 1: b, 2: a } }', []],
])('an edit that %s guards the right lists', async (_, yaml, lists) => {
  readSubtree.mockResolvedValue(
    folder({ 'l/0/0': 'a', 'l/0/1': 'b', 'l/1/0': 'c', 'l/1/1': 'd', 'm/1': 'a', 'm/2': 'b' }),
  );
  expect((await reviewed(yaml)).review.value?.guarded).toEqual(lists);
});

it('a change of a removed item does not pass to the item that takes its place', async () => {
  const stored = { '0/url': 'a', '0/weight': '1', '1/url': 'b', '1/weight': '1' };
  readSubtree.mockResolvedValueOnce(folder(stored));
  readSubtree.mockResolvedValueOnce(folder({ ...stored, '0/weight': '0', '0/drained': 'yes' }));
  writeSubtree.mockResolvedValue({ saved: false });
  const edit = await reviewed('- { url: b, weight: 1 }');
  if (edit.review.value) await edit.save(edit.review.value, { context: {} });
  expect(writeSubtree.mock.lastCall?.[0].guarded).toMatchObject([
    { prefix: bytes('f/'), keys: { length: 4 } },
  ]);
  expect(edit.text.value).toBe('- url: b\n  weight: 1\n');
});

it('the review names a leased key that keeps its text for another item', async () => {
  const leased = folder({ '0/on': 'yes' }).map((key) => ({ ...key, lease: '1f' }));
  readSubtree.mockResolvedValue([...leased, ...folder({ '0/url': 'a', '1/on': 'yes', '1/url': 'b' })]);
  expect((await reviewed('- { on: yes, url: b }')).review.value?.leased).toEqual(['0/on']);
});

it.each([
  ['removed it', { '0/url': 'b', '0/w': '1' }, 'a'],
  ['changed it', { '0/url': 'c', '0/w': '1', '1/url': 'b', '1/w': '1' }, 'c'],
])('my change stays with its item after somebody has %s', async (_, theirs, url) => {
  readSubtree.mockResolvedValueOnce(folder({ '0/url': 'a', '0/w': '1', '1/url': 'b', '1/w': '1' }));
  readSubtree.mockResolvedValueOnce(folder(theirs));
  writeSubtree.mockResolvedValue({ saved: false });
  const edit = await reviewed('[{ url: a, w: 0 }, { url: b, w: 1 }]');
  if (edit.review.value) await edit.save(edit.review.value, { context: {} });
  expect(edit.text.value).toBe(`- url: ${url}\n  w: 0\n- url: b\n  w: 1\n`);
});

it.each([
  ['both append', '[a, { u: b }, { u: c }]', { 0: 'a', '1/u': 'b', '2/w': '0' }, '- a\n- u: b\n- u: c\n'],
  ['they delete my item', '[a, { u: b, w: 2 }]', { 0: 'a' }, '- a\n- u: b\n  w: 2\n'],
  ['they append and I shorten', '[a]', { 0: 'a', '1/u': 'b', 2: 'c' }, '- a\n'],
  ['they append and I edit', '[x, { u: b }]', { 0: 'a', '1/u': 'b', 2: 'c' }, '- x\n- u: b\n- c\n'],
])('a list has no hole and no mixed item when %s', async (_, mine, theirs, result) => {
  readSubtree.mockResolvedValueOnce(folder({ 0: 'a', '1/u': 'b' }));
  readSubtree.mockResolvedValueOnce(folder(theirs));
  writeSubtree.mockResolvedValue({ saved: false });
  const edit = await reviewed(mine);
  if (edit.review.value) await edit.save(edit.review.value, { context: {} });
  expect(edit.text.value).toBe(result);
});

it('discarding an edit takes back all its saves that wait', async () => {
  readSubtree.mockResolvedValue(folder({ a: 'old' }));
  writeSubtree.mockReturnValue(new Promise(() => undefined));
  const edit = await reviewed('a: first');
  for (const review of [edit.review.value, edit.review.value])
    if (review) void edit.save(review, { context: {} });
  await edit.restart();
  expect(writeSubtree.mock.calls.map(([, options]) => options?.signal?.aborted)).toEqual([true, true]);
});

it('an edit that a conflict makes too large for one transaction goes back to the editor', async () => {
  readSubtree.mockResolvedValueOnce(folder({ 0: 'a', 1: 'b' }));
  readSubtree.mockResolvedValueOnce(folder(Object.fromEntries(Array<string>(128).fill('x').entries())));
  writeSubtree.mockResolvedValue({ saved: false });
  const edit = await reviewed('- b');
  if (edit.review.value) await edit.save(edit.review.value, { context: {} });
  expect([edit.review.value, edit.text.value]).toEqual([null, '- b\n']);
  expect(edit.notice.value).toContain('smaller steps');
});

it('an edit from before a restore is reviewed against the new cluster, and can then be saved', async () => {
  for (const clusterId of ['a1', 'b2'])
    readSubtree.mockResolvedValueOnce(folder({ a: clusterId }).map((key) => ({ ...key, clusterId })));
  const refusal = { code: 'OTHER_CLUSTER', data: { endpoint: 'http://e1', action: 'Txn' } };
  writeSubtree.mockRejectedValueOnce(refusal);
  const edit = await reviewed('a: a1\nb: mine\n');
  const save = () => edit.review.value && edit.save(edit.review.value, { context: {} });
  await expect(save()).rejects.toBe(refusal);
  expect(edit.review.value?.yaml).toBe('a: b2\nb: mine\n');
  expect(await save()).toBe('saved');
  expect(writeSubtree.mock.lastCall?.[0].clusterId).toBe('b2');
});

it.each([
  ['changed', { a: 'theirs', b: 'theirs' }, 'Keys have changed since you began this edit.'],
  ['unchanged', { a: 'old', b: 'old' }, ''],
])(
  'a kept edit is reviewed against the %s keys that are there when it is opened again',
  async (_, now, notice) => {
    readSubtree.mockResolvedValueOnce(folder({ a: 'old', b: 'old' })).mockResolvedValueOnce(folder(now));
    await reviewed('a: mine\nb: old\n');
    const edit = useSubtreeEdit({ kind: 'local', cluster: 'c' }, bytes('f/'), '/');
    await edit.resume();
    edit.startReview();
    expect(edit.review.value?.base.texts).toEqual(new Map(Object.entries(now)));
    expect(edit.review.value?.changes).toEqual(new Map([['a', 'mine']]));
    expect(edit.notice.value?.split(' Your')[0] ?? '').toBe(notice);
  },
);

it('a refused save is reported when the folder has become too large for YAML', async () => {
  readSubtree.mockResolvedValueOnce(folder({ a: 'old' })).mockResolvedValueOnce(null);
  writeSubtree.mockResolvedValue({ saved: false });
  const edit = await reviewed('a: mine\n');
  if (edit.review.value) await edit.save(edit.review.value, { context: {} });
  expect(edit.notice.value).toMatch(/^This attempt saved nothing.* Choose a smaller one\.$/);
});

it('the review names the keys whose JSON the edit breaks', async () => {
  readSubtree.mockResolvedValue(
    folder({ broken: '{}', valid: '{}', number: '1', never: '{', deleted: '[]' }),
  );
  const { review } = await reviewed("broken: '{'\nvalid: '[]'\nnumber: one\nnever: '{{'");
  expect(review.value?.broken).toEqual(['broken']);
});
