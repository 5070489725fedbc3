import { toText } from '@shared/bytes';
import type { RemoveResult } from '@shared/contract/keys';
import { beforeEach, expect, it, vi } from 'vitest';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { unsavedPreferences } from '../../../settings/preferences';
import { toasts } from '../../../ui/overlays/toast';
import { useSampleKeys } from './sample-keys';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);

const { get, put, remove } = fakeEngine.keys;
const current = {
  key: Uint8Array.of(0x6b),
  value: Uint8Array.of(0x78),
  createRevision: '2',
  modRevision: '9',
  version: '2',
  lease: null,
};
const removed: RemoveResult = { kind: 'removed', revision: '10', deleted: 1 };
let clusters = 0;
const sampleKeys = () => useSampleKeys({ kind: 'local', cluster: `c${++clusters}` });
const removedKeys = () => remove.mock.calls.map(([{ key }]) => toText(key));

/** The module as a new page loads it, with the preferences that were set so far. */
async function afterReload() {
  vi.resetModules();
  const { preferences } = await import('../../../settings/preferences');
  for (const [name, value] of unsavedPreferences) preferences.set(name, value);
  return import('./sample-keys');
}

beforeEach(() => {
  put.mockResolvedValue({ kind: 'saved', revision: '4', clusterId: 'ab' });
  remove.mockResolvedValue(removed);
  get.mockResolvedValue({ current: null, revision: '9' });
  fakeEngine.keys.contents.samples.mockResolvedValue([{ ...current, value: new Uint8Array(400_000) }]);
});

it('removes each key only as it was put, whatever ID the cluster has by then', async () => {
  const sample = sampleKeys();
  await sample.put();
  expect(sample.isThere.value).toBe(true);
  await sample.remove();
  expect(removedKeys()).toEqual(['/sample/greeting', '/sample/settings/limits', '/sample/users/ada']);
  expect(remove.mock.calls.map(([{ guard }]) => guard)).toEqual(
    put.mock.calls.map(([{ value }]) => ({ kind: 'unchanged', modRevision: '4', value })),
  );
  expect(sample.isThere.value).toBe(false);
  expect(toasts.value.at(-1)?.title).toBe('Sample keys removed');
});

it('says that a key is kept because somebody changed it', async () => {
  const sample = sampleKeys();
  await sample.put();
  remove.mockResolvedValueOnce({ kind: 'conflict', current });
  await sample.remove();
  expect(sample.isThere.value).toBe(false);
  expect(toasts.value.at(-1)?.title).toBe('One sample key was changed since, so it is kept');
});

it('does not remove a key that was there before', async () => {
  const sample = sampleKeys();
  put.mockResolvedValueOnce({ kind: 'conflict', current });
  await sample.put();
  await sample.remove();
  expect(removedKeys()).toEqual(['/sample/settings/limits', '/sample/users/ada']);
});

it('removes what was put before a failure, and after a failed removal what is left', async () => {
  const sample = sampleKeys();
  put.mockResolvedValueOnce({ kind: 'saved', revision: '4' }).mockRejectedValueOnce(new Error('lost'));
  await sample.put();
  expect(sample.isThere.value).toBe(true);
  remove.mockRejectedValueOnce(new Error('lost'));
  await sample.remove();
  expect(sample.isThere.value).toBe(true);
  await sample.remove();
  expect(removedKeys()).toEqual(['/sample/greeting', '/sample/greeting']);
  expect(sample.isThere.value).toBe(false);
});

it('still offers to remove them after a reload', async () => {
  const connection = { kind: 'local', cluster: 'reloaded' } as const;
  await useSampleKeys(connection).put();
  await (await afterReload()).useSampleKeys(connection).remove();
  expect(removedKeys()).toEqual(['/sample/greeting', '/sample/settings/limits', '/sample/users/ada']);
});

/** The sample keys after a reload while the first key was sent. etcd has taken that key. */
async function reloadedWhileSent() {
  const connection = { kind: 'local', cluster: `c${++clusters}` } as const;
  const samples = [current, { ...current, key: Uint8Array.of(0x6c) }];
  fakeEngine.keys.contents.samples.mockResolvedValue(samples);
  put.mockReturnValueOnce(new Promise(() => undefined));
  void useSampleKeys(connection).putKeyspaces();
  await vi.waitFor(() => expect(put).toHaveBeenCalled());
  expect(useSampleKeys(connection).isCutShort.value).toBe(false);
  get.mockResolvedValue({ current, revision: '9' });
  return (await afterReload()).useSampleKeys(connection);
}

it('says that a reload cut them short, and puts the rest', async () => {
  const sample = await reloadedWhileSent();
  expect(sample.text.value).toBe('Not all sample keys were put');
  put.mockResolvedValueOnce({ kind: 'conflict', current });
  await sample.putRest();
  expect(sample.text.value).toBe('You put 2 sample keys');
});

it('removes the key that was being sent at a reload', async () => {
  const sample = await reloadedWhileSent();
  await sample.remove();
  expect(removedKeys()).toEqual(['k']);
  expect(sample.isThere.value).toBe(false);
});

it('keeps one entry for a key that is put twice, and does not store its value', async () => {
  const sample = sampleKeys();
  await sample.putKeyspaces();
  await sample.putKeyspaces();
  expect([...unsavedPreferences.values()].join().length).toBeLessThan(100);
  await sample.remove();
  expect(removedKeys()).toEqual(['k']);
});
