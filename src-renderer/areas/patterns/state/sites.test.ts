import { createPinia, setActivePinia } from 'pinia';
import { expect, it, onTestFinished, vi } from 'vitest';
import { effectScope } from 'vue';
import { useSites } from './sites';

const { connection, find } = vi.hoisted(() => ({
  connection: { kind: 'remote', id: 'r' } as const,
  find: vi.fn<(input: unknown, options: { signal: AbortSignal }) => Promise<unknown>>(),
}));
vi.mock('../../../rpc/engine', () => ({ engine: { patterns: { find } } }));
vi.mock('../../../connection/current', () => ({ useConnection: () => ({ ref: connection }) }));

it('a search that is cancelled keeps what was found before, and is no failure', async () => {
  setActivePinia(createPinia());
  const sites = useSites();
  const found = [{ pattern: 'config', prefix: '/config/', convention: 'name' }];
  find.mockResolvedValueOnce({ sites: found, isWhole: true });
  await sites.search(connection);

  find.mockImplementationOnce(
    (_, { signal }) =>
      new Promise((_, reject) => signal.addEventListener('abort', () => reject(new Error('aborted')))),
  );
  const searching = sites.search(connection);
  sites.cancelSearch(connection);
  await searching;
  expect(sites.known).toMatchObject({ search: 'cancelled', found, error: null });
});

it.each([
  ['other endpoints', { endpoints: 'b', clusterId: null }, []],
  ['another cluster ID', { endpoints: 'a', clusterId: '2' }, []],
  ['members that do not answer', { endpoints: 'a', clusterId: null }, ['/config/']],
])('what was found after %s', async (_, target, prefixes) => {
  setActivePinia(createPinia());
  const sites = useSites();
  sites.noteTarget(connection, { endpoints: 'a', clusterId: '1' });
  find.mockReset().mockResolvedValue({ sites: [], isWhole: true });
  find.mockResolvedValueOnce({
    sites: [{ pattern: 'config', prefix: '/config/', convention: 'name' }],
    isWhole: true,
  });
  await sites.search(connection);
  sites.noteTarget(connection, target);
  await expect.poll(() => sites.known.search).toBe('done');
  expect(sites.known.found.map(({ prefix }) => prefix)).toEqual(prefixes);
});

/** Shows the list after searches that took these times. Returns the list's scope. */
async function showAfter(timesMs: readonly number[]) {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  setActivePinia(createPinia());
  const sites = useSites();
  find.mockReset().mockResolvedValue({ sites: [], isWhole: true });
  for (const tookMs of timesMs) {
    const searching = sites.search(connection);
    vi.advanceTimersByTime(tookMs);
    await searching;
  }
  find.mockClear();
  const list = effectScope();
  list.run(() => sites.refresh(connection));
  return list;
}

it.each([[[10]], [[5000]], [[10, 5000]], [[5000, 10]]])(
  'after searches of %j ms, a list that is shown again searches at once',
  async (timesMs) => {
    await showAfter(timesMs);
    expect(find).toHaveBeenCalledOnce();
  },
);

it('after two slow searches, the next one follows when the cluster has rested', async () => {
  await showAfter([5000, 5000]);
  await vi.advanceTimersByTimeAsync(49_000);
  expect(find).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1000);
  expect(find).toHaveBeenCalledOnce();
});

it('a list that is closed during that rest does not search', async () => {
  (await showAfter([5000, 5000])).stop();
  await vi.advanceTimersByTimeAsync(50_000);
  expect(find).not.toHaveBeenCalled();
});
