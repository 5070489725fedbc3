import { createPinia, setActivePinia } from 'pinia';
import { expect, it, vi } from 'vitest';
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

it.each([
  [10, 2],
  [5000, 1],
])('after a search of %i ms, a list that is shown again has searched %i times', async (tookMs, times) => {
  setActivePinia(createPinia());
  const sites = useSites();
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
  find.mockReset().mockResolvedValue({ sites: [], isWhole: true });
  const searching = sites.search(connection);
  clock.mockReturnValue(tookMs);
  await searching;
  clock.mockRestore();
  sites.refresh(connection);
  expect(find).toHaveBeenCalledTimes(times);
});
