import { expect, it } from 'vitest';
import { besidesVersion, openDoctor, troublesIn } from '../../support/doctor';
import { startCluster } from '../../support/etcd/etcd';
import { planLearner } from '../../support/etcd/learner';
import { forTest } from '../../support/for-test';
import { until } from '../../support/until';

const long = { tags: ['long'], timeout: 120_000 };

it('a report is silent on a sound cluster and changes nothing, and then finds a dead member', async () => {
  const cluster = await forTest(startCluster({ size: 3 }));
  await cluster.etcdctl(['put', 'health', 'a secret value']);
  const indexes = async () =>
    (await cluster.etcdctl(['endpoint', 'status', '-w', 'json'])).match(/"raftIndex":\d+/g);
  await until('all have the put', async () => new Set(await indexes()).size === 1);
  const before = await indexes();
  const doctor = await openDoctor({ endpoints: cluster.endpoints, access: 'read-only' });

  const report = await doctor.report(true);
  expect(besidesVersion(troublesIn(report))).toEqual({});
  expect(report.findings.map(({ check }) => check)).toEqual(
    expect.arrayContaining(['hashes', 'peers', 'reads']),
  );
  expect(JSON.stringify(report)).not.toContain('secret value');
  expect(await indexes()).toEqual(before);

  await cluster.node('n3').kill();
  await cluster.healthy();
  const found = await doctor.troubles();
  expect(Object.values(found)).not.toContain('unknown');
  expect(found).toMatchObject({
    reachable: 'warning',
    tolerance: 'warning',
    peers: 'warning',
  });
});

it('a report finds a hung member, a lost quorum and a dead cluster', long, async () => {
  const cluster = await forTest(startCluster({ size: 3 }));
  cluster.node('n3').pause();
  await cluster.node('n1').healthy();
  const doctor = await openDoctor({ endpoints: cluster.endpoints });
  expect(await doctor.troubles()).toMatchObject({ reachable: 'warning', tolerance: 'warning' });
  const quota = (await doctor.report()).findings.find(({ check }) => check === 'quota');
  expect(quota?.evidence.map(({ level }) => level)).toEqual(['ok', 'ok', 'unknown']);

  await cluster.node('n2').kill();
  await until('n1 knows no leader', async () =>
    (await cluster.etcdctl(['endpoint', 'status'], [cluster.node('n1').clientUrl])).includes('no leader'),
  );
  expect(await doctor.troubles()).toMatchObject({
    leader: 'critical',
    tolerance: 'critical',
    reads: 'critical',
  });

  await Promise.all(cluster.nodes.map((node) => node.kill()));
  const { findings } = await doctor.report();
  expect(findings[0]).toMatchObject({ check: 'reachable', level: 'critical' });
  expect(findings.slice(1).filter(({ level }) => level !== 'unknown')).toEqual([]);
});

it('members that no endpoint leads to are unknown, and neither good nor down', long, async () => {
  const cluster = await forTest(startCluster({ size: 3 }));
  const found = besidesVersion(
    await (await openDoctor({ endpoints: cluster.endpoints.slice(0, 1) })).troubles(),
  );
  expect(found).toMatchObject({ reachable: 'unknown', tolerance: 'unknown' });
  expect(new Set(Object.values(found))).toEqual(new Set(['unknown']));
});

it('a report finds an even count, many elections, and a learner that never started', long, async () => {
  const cluster = await forTest(startCluster({ size: 2 }));
  for (let turn = 0; turn < 4; turn++) {
    const rows = (await cluster.etcdctl(['endpoint', 'status'])).trim().split('\n');
    const follower = rows.find((row) => !row.includes('true'))?.split(', ')[1] ?? '';
    await cluster.etcdctl(['move-leader', follower]);
  }
  const learner = await planLearner(cluster, 'n3');
  await learner.join();
  await learner.node.kill();
  const doctor = await openDoctor({ endpoints: cluster.endpoints });
  expect(await doctor.troubles()).toMatchObject({
    'even-count': 'warning',
    elections: 'warning',
    learners: 'warning',
    unstarted: 'warning',
  });
});

it('endpoints of two clusters are critical', long, async () => {
  const clusters = await Promise.all([
    forTest(startCluster({ size: 1 })),
    forTest(startCluster({ size: 1 })),
  ]);
  const doctor = await openDoctor({ endpoints: clusters.flatMap(({ endpoints }) => endpoints) });
  expect(await doctor.troubles()).toMatchObject({ agreement: 'critical' });
});
