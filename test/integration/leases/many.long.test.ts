import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { silentLog as log } from '../../../src-main/base/log';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { CommandLog } from '../../../src-main/etcdctl/command-log';
import { Jobs } from '../../../src-main/jobs/jobs';
import { Leases } from '../../../src-main/leases/leases';
import { leaseSource } from '../../../src-main/leases/source';
import { etcdFolders, isLast, startCluster, type TestCluster } from '../../support/etcd/etcd';
import { grantMany, leaderOf } from '../../support/etcd/many-leases';
import { until } from '../../support/until';

const COUNT = 2600;
const connection = { kind: 'local', cluster: 'c' } as const;
/** Far apart, and in another order than the IDs. */
const ttlOf = (n: number) => 1000 + ((n * 7919) % COUNT) * 100;
const byEnd = Array.from({ length: COUNT }, (_, at) => at + 1)
  .sort((a, b) => ttlOf(a) - ttlOf(b))
  .map(BigInt);

const open: { dispose(): unknown }[] = [];
afterEach(async () => {
  for (const each of open.splice(0).reverse()) await each.dispose();
});

/** Opens a list with ten rows in view. */
function listAt(endpoints: readonly string[], search = '') {
  const client = new EtcdClient({ endpoints, log });
  const source = leaseSource(() => client);
  const asks = vi.spyOn(source, 'timeToLive');
  const jobs = new Jobs({ log });
  const leases = new Leases({ source: () => source, recorder: new CommandLog(), jobs, log });
  const view = leases.view({ connection, list: 'list', sort: 'remaining', descending: false, search });
  view.look(0, 10);
  open.push(client, leases, jobs, view);
  return { leases, jobs, view, asked: () => new Set(asks.mock.calls.map(([id]) => id)) };
}

describe.each(etcdFolders())('thousands of leases on etcd $version', (etcd) => {
  let cluster: TestCluster;
  beforeAll(async () => {
    cluster = await startCluster({ folder: etcd.folder, size: isLast(etcd) ? 3 : 1 });
    const client = new EtcdClient({ endpoints: cluster.endpoints, log });
    await grantMany(client, COUNT, ttlOf).finally(() => client.dispose());
  });
  afterAll(() => cluster.dispose());

  it('are sorted by time left, though only those in view are asked for', async () => {
    const { view, asked } = listAt(cluster.endpoints);
    await until('ten count down', () => view.rows(0, 10).filter(({ life }) => life).length === 10);
    expect(view.listed.ids).toEqual(byEnd);
    expect(asked()).toEqual(new Set(byEnd.slice(0, 10)));
  });

  it('are found by the start of a key', async () => {
    const { view } = listAt(cluster.endpoints, '/services/3/');
    await until('they are found', () => view.length > 0);
    expect(view.listed.ids).toEqual(byEnd.filter((id) => id % 10n === 3n));
  });

  if (!isLast(etcd)) return;

  it('are sorted by asking for each when the only endpoint is a follower', async () => {
    const { clientUrl } = await leaderOf(cluster);
    const { view, asked } = listAt(cluster.endpoints.filter((each) => each !== clientUrl).slice(1));
    await until('they are sorted', () => view.listed.ids.join() === byEnd.join(), {
      everyMs: 200,
      deadlineMs: 50_000,
    });
    expect(asked().size).toBe(COUNT);
  });

  it('are revoked as they were marked, though the leader dies, and the rest get their new times', async () => {
    const { leases, jobs, view } = listAt(cluster.endpoints, '/services/3/');
    const rest = listAt(cluster.endpoints);
    const end = () => rest.view.rows(0, 1).map(({ at, life }) => life && at + life.remainingMs)[0];
    const before = await until('the first counts down', end);
    await until('they are marked', () => leases.mark('list').count === COUNT / 10);
    const { id } = await leases.grant(connection, { ttl: 5000, id: null });
    await cluster.etcdctl(['put', '/services/3/later', 'x', `--lease=${id}`]);
    await until('the later one is listed', () => view.length > COUNT / 10);

    const leader = await leaderOf(cluster);
    const job = leases.revokeMarked('list');
    await leader.kill();
    await until('the job has ended', () => !jobs.isRunning(job));
    const alive = cluster.endpoints.filter((each) => each !== leader.clientUrl);
    // The revocations that the leader swallowed are not repeated.
    const listed = (await cluster.etcdctl(['lease', 'list'], alive)).match(/^[\da-f]{16}$/gm) ?? [];
    const left = listed.filter((each) => BigInt(`0x${each}`) <= COUNT && BigInt(`0x${each}`) % 10n === 3n);
    const status = jobs.state.value.jobs[0]?.status;
    if (left.length > 0 || status?.state !== 'done')
      expect(status).toMatchObject({ trouble: { failure: { code: 'OUTCOME_UNKNOWN' } } });
    expect(left.length).toBeLessThan(32);
    for (const each of left) await cluster.etcdctl(['lease', 'revoke', each], alive);
    expect(await cluster.etcdctl(['get', '/services/3/', '--prefix'], alive)).toBe('/services/3/later\nx\n');
    await until('the others are left', () => rest.view.length === COUNT - COUNT / 10 + 1);
    await until('the new leader is told', () => rest.leases.status(connection).value.newLeaderAt);
    await until('the time is corrected', () => (end() ?? 0) > before + 2000);
  });
});
