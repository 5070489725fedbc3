import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { noTokens, UserTokens } from '../../../src-main/etcd/auth/token';
import { plainSecurity } from '../../../src-main/etcd/tls/security';
import { openSnapshot } from '../../../src-main/snapshots/open-snapshot';
import { etcdFolders, startCluster } from '../../support/etcd/etcd';
import { putNumbered } from '../../support/etcd/put-all';
import { enableAuth } from '../../support/etcd/secured';
import { forTest } from '../../support/for-test';
import { launcher } from '../../support/launcher';
import { connection, namesOf, serveUsage } from '../../support/usage';

describe.each(etcdFolders())('what fills etcd $version', ({ folder: etcd }) => {
  async function start() {
    const cluster = await forTest(startCluster({ folder: etcd, size: 1 }));
    return { cluster, ...(await serveUsage(cluster)) };
  }

  it('the history of two small keys outweighs the folder with the most keys', async () => {
    const { cluster, scan, folder, write } = await start();
    await putNumbered(cluster.endpoints[0] ?? '', '/many/', 1000);
    await write('/state/a', 100_000, 10);
    await write('/state/b', 100_000, 9);
    await write('/state/a', 2);
    await write('/state/b', 2);
    const found = await scan();

    expect(found).toMatchObject({ isEstimate: false, scope: 'all', oldest: '1', unexplainedBytes: 0 });
    expect(namesOf(folder().rows)).toEqual(['/state/', '/many/']);
    expect(namesOf(folder('', 'keys').rows)).toEqual(['/many/', '/state/']);
    expect(folder('/state/').total).toEqual({
      keys: 2,
      liveBytes: 20,
      historyBytes: 19 * 100_008,
      writes: 21,
    });
    expect(folder('/many/')).toMatchObject({ rows: { length: 50 }, rest: { keys: 950 } });
    expect(namesOf(found.largestKeys).slice(0, 2)).toEqual(['/state/a', '/state/b']);
    expect(found.mostVersions.map(({ versions }) => versions)).toEqual([11, 10]);
    expect([namesOf(found.largest)[0], namesOf(found.busiest)[0]]).toEqual(['/state/', '/many/']);
  });

  it('history counts from the last compaction, with deleted keys and earlier lives, also in a snapshot', async () => {
    const { cluster, scan, folder, write, remove, compactAll } = await start();
    await write('a:old', 95, 20);
    await write('a:hot', 95, 5);
    await write('b:was', 995);
    await compactAll();
    await write('a:hot', 95, 2);
    await write('c:new', 495, 2);
    await remove('b:');
    await remove('c:');
    await write('c:new', 5);
    const found = await scan({ delimiter: ':' });

    expect(folder().rows).toMatchObject([
      { keys: 1, liveBytes: 10, historyBytes: 1005, writes: 4 },
      { keys: 0, liveBytes: 0, historyBytes: 1005, writes: 1 },
      { keys: 2, liveBytes: 200, historyBytes: 200, writes: 2 },
    ]);
    expect(namesOf(found.mostVersions)).toEqual(['a:hot', 'c:new', 'a:old']);
    expect(found.mostVersions[2]).toMatchObject({ versions: 1, version: 20 });

    const file = join(cluster.data, 'saved.db');
    await cluster.etcdctl(['snapshot', 'save', file]);
    const { endpoint } = await forTest(openSnapshot(launcher, file));
    const offline = await serveUsage({ endpoints: [endpoint], data: cluster.data });
    expect(await offline.scan({ delimiter: ':' })).toMatchObject({ isEstimate: false, oldest: found.oldest });
    expect(offline.folder()).toEqual(folder());
  });

  it('a namespace or a user with some rights gets that part, and is told so', async () => {
    const { cluster, write } = await start();
    await write('/bob/key', 1000, 2);
    await write('/alice/key', 90, 3);
    const total = { keys: 1, writes: 3 };
    const inside = await serveUsage(cluster, {
      security: plainSecurity,
      tokens: noTokens,
      namespace: Buffer.from('/alice/'),
    });
    expect(await inside.scan()).toMatchObject({ scope: 'namespace', total: { ...total, historyBytes: 186 } });
    expect(namesOf(inside.folder().rows)).toEqual(['key']);

    await enableAuth(cluster);
    const alice = await serveUsage(cluster, {
      security: plainSecurity,
      tokens: new UserTokens('alice', 'wonder land'),
    });
    expect(await alice.scan()).toMatchObject({ scope: 'permitted', total: { ...total, historyBytes: 200 } });
  });

  it('one scan runs at a time, and a cancelled one keeps the last result', async () => {
    const { usage, jobs, scan, write } = await start();
    expect((await scan()).total).toEqual({ keys: 0, liveBytes: 0, historyBytes: 0, writes: 0 });
    await write('a', 1);
    const request = { connection, delimiters: [], depth: 0 };
    const { id, ended } = usage.start(request);
    expect(usage.start(request).id).toBe(id);
    await jobs.cancel(id);
    expect(await ended).toMatchObject({ state: 'cancelled' });
    expect(usage.latest(connection).value?.total.keys).toBe(0);
    expect((await usage.measure(connection, new AbortController().signal)).total.keys).toBe(1);
  });
});
