import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { startCluster } from '../../support/etcd/etcd';
import { forTest } from '../../support/for-test';
import { connection, serveStorage } from '../../support/served-storage';
import { until } from '../../support/until';

it('a member that is down stops a defragmentation before it begins, unless it is forced', async () => {
  const cluster = await forTest(startCluster({ size: 3 }));
  const { storage, ended, recorded } = serveStorage(cluster.endpoints);
  await cluster.node('n2').kill('SIGTERM');
  expect(await ended(storage.defragment(connection, {}))).toMatchObject({
    trouble: { failure: { code: 'MEMBER_UNHEALTHY', data: { member: 'n2' } } },
  });
  expect(recorded).toEqual([]);
  expect(await ended(storage.defragment(connection, { force: true }))).toMatchObject({
    result: { count: 2 },
  });
  expect(await storage.compareHashes(connection)).toMatchObject({
    voters: 3,
    hashes: [{ name: 'n1' }, { name: 'n3' }],
  });
});

it('a member that becomes the leader meanwhile is taken last', async () => {
  const cluster = await forTest(startCluster({ size: 3 }));
  const { storage, ended, steps, jobs, client } = serveStorage(cluster.endpoints);
  const { members } = await storage.current(connection);
  const [first, second] = members.filter(({ isLeader }) => !isLeader);
  const old = members.find(({ isLeader }) => isLeader);
  if (!first || !second || !old) throw new Error('The cluster has no leader.');
  const job = storage.defragment(connection, {});
  // The first member hangs in its turn, while the leadership moves.
  const hanging = jobs.steps(job).onChange(() => {
    if (steps(job).length === 1) cluster.node(first.name).pause();
  });
  await until('the first turn has begun', () => steps(job).length === 1);
  await hanging.dispose();
  await client.callAt(old.endpoint, Maintenance.method.moveLeader, {
    targetID: BigInt(`0x${second.memberId}`),
  });
  cluster.node(first.name).resume();
  await ended(job);
  expect(steps(job).filter((step) => /^(follower|leader)/.test(step))).toEqual([
    `follower ${first.name}`,
    `follower ${old.name}`,
    `leader ${second.name}`,
  ]);
});

it('the members that no endpoint leads to are named, and left alone', async () => {
  const cluster = await forTest(startCluster({ size: 3 }));
  const { storage, ended } = serveStorage(cluster.endpoints.slice(0, 1));
  const { unreached, hindrance } = await storage.current(connection);
  expect([unreached.toSorted(), hindrance]).toEqual([['n2', 'n3'], null]);
  expect(await ended(storage.defragment(connection, {}))).toMatchObject({ result: { count: 1 } });
});

it('a value that differs on one member gives it another hash, although no alarm is raised', async () => {
  const cluster = await forTest(startCluster({ size: 3 }));
  const { storage } = serveStorage(cluster.endpoints);
  await cluster.etcdctl(['put', 'k', 'the true value']);
  await storage.compareHashes(connection);
  const damaged = cluster.node('n3');
  await damaged.kill('SIGTERM');
  const file = join(damaged.dataFolder, 'member', 'snap', 'db');
  await writeFile(
    file,
    (await readFile(file, 'latin1')).replaceAll('the true value', 'a false value!'),
    'latin1',
  );
  damaged.start();
  await cluster.healthy();
  await until('all answer', async () => (await storage.current(connection)).members.length === 3);
  const [n1, n2, n3] = (await storage.compareHashes(connection)).hashes.map(({ hash }) => hash);
  expect([n1 === n2, n1 === n3]).toEqual([true, false]);
});
