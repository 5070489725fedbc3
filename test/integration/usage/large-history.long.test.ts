import { describe, expect, it, vi } from 'vitest';
import { databaseBytes } from '../../../src-main/etcd/calls/page-limit';
import { etcdFolders, startCluster } from '../../support/etcd/etcd';
import { putAll, putNumbered } from '../../support/etcd/put-all';
import { forTest } from '../../support/for-test';
import { connection, namesOf, serveUsage } from '../../support/usage';

const MB = 1_000_000;

describe.each(etcdFolders())('history too large to replay, in etcd $version', ({ folder: etcd }) => {
  async function start() {
    const cluster = await forTest(startCluster({ folder: etcd, size: 1 }));
    const served = await serveUsage(cluster);
    const [endpoint = ''] = cluster.endpoints;
    /** Waits until etcd has committed that much, and counts it. */
    const grownTo = (bytes: number) =>
      expect.poll(() => databaseBytes(served.client, undefined)).toBeGreaterThan(bytes);
    const tick = (times: number) =>
      putAll(
        endpoint,
        Array.from({ length: times }, () => ['/tick', 'x'] as const),
      );
    return { ...served, endpoint, grownTo, tick };
  }

  it('keys that were large are found by sampling, from the last compaction on', async () => {
    const { scan, folder, write, compactAll, tick, grownTo, usage, jobs } = await start();
    await write('/state/a', 1000, 300);
    await write('/calm/a', 10_000, 100);
    await compactAll();
    await write('/state/a', MB / 2, 80);
    await tick(500);
    await write('/state/b', MB, 40);
    await write('/state/a', 10);
    await write('/state/b', 10);
    await tick(3000);
    await grownTo(80 * MB);
    await usage.startIfSmall({ connection, delimiters: [], depth: 0 });
    expect(jobs.state.value.jobs).toEqual([]);

    const found = await scan();
    expect(found).toMatchObject({ isEstimate: true, unexplainedBytes: 0 });
    const [state, calm] = [folder('/state/').total, folder('/calm/').total];
    expect(state.writes).toBe(122);
    expect(state.historyBytes / (80 * MB)).toBeCloseTo(1, 1);
    expect(calm).toMatchObject({ historyBytes: 0, writes: 0 });
    expect(namesOf(found.largestKeys).slice(0, 2).sort()).toEqual(['/state/a', '/state/b']);
  });

  it('a deleted folder is found, and reading further back finds what came and went', async () => {
    const { scan, folder, write, remove, tick, grownTo } = await start();
    for (let at = 0; at < 50; at++) {
      await write(`/queue/${at}`, MB);
      await remove('/queue/');
    }
    await tick(500);
    for (let at = 0; at < 20; at++) await write(`/import/${at}`, MB / 2);
    await tick(500);
    await remove('/import/');
    await tick(3000);
    await grownTo(60 * MB);

    const found = await scan();
    expect(folder('/import/').total.historyBytes / (10 * MB)).toBeCloseTo(1, 2);
    expect(found.unexplainedBytes).toBeGreaterThan(40 * MB);
    expect(await scan({ depth: 1 })).toMatchObject({ isEstimate: false, unexplainedBytes: 0 });
    expect(folder().rows[0]).toMatchObject({ keys: 0, writes: 100 });
    expect(namesOf(folder().rows)).toEqual(['/queue/', '/import/', '/tick']);
  });

  it('large recent writes after many small ones are not all replayed', async () => {
    const { scan, write, tick, grownTo } = await start();
    await tick(3000);
    await write('/runaway', MB, 100);
    await grownTo(100 * MB);
    const { revision, readAfter, largestKeys } = await scan();
    expect(Number(revision) - Number(readAfter)).toBeLessThan(35);
    expect(largestKeys[0]).toMatchObject({ versions: 100, historyBytes: 99 * (MB + 8) });
  });

  it('folders have exact totals when more keys changed than are kept, and a compaction restarts the scan', async () => {
    const { scan, folder, remove, endpoint, compactAll, jobs, write } = await start();
    await putNumbered(endpoint, '/a/', 30_000);
    await putNumbered(endpoint, '/b/', 30_000);
    await putNumbered(endpoint, '/c/', 10_000);
    await compactAll();
    await remove('/b/');
    await putNumbered(endpoint, '/a/', 30_000);
    await scan();
    expect(folder('', 'writes').rows).toMatchObject([
      { keys: 30_000, writes: 30_000 },
      { keys: 0, writes: 30_000 },
      { keys: 10_000, writes: 0, historyBytes: 0 },
    ]);

    await write('/d', 1);
    const scanning = scan();
    await vi.waitUntil(() => jobs.state.value.jobs.at(-1)?.step?.code === 'keys', {
      interval: 1,
      timeout: 30_000,
    });
    await compactAll();
    expect((await scanning).total).toMatchObject({ keys: 40_001, historyBytes: 0 });
  });
});
