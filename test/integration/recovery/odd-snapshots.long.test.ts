import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { EtcdChannel } from '../../../src-main/etcd/client/channel';
import { AlarmRequest_AlarmAction, AlarmType, Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { scenarioEtcds } from '../../support/etcd/etcd';
import { enableAuth } from '../../support/etcd/secured';
import { allNodes, clusterOf, LocalFixture, leader, nodeOf, plan } from '../../support/local-clusters';
import { until } from '../../support/until';
import { forTest } from '../../support/for-test';

/** A restore makes a new cluster and lets a node join it. */
const LIMIT_MS = 120_000;

describe.each(scenarioEtcds())('a snapshot of a cluster in an odd state, with etcd $version', (etcd) => {
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  let id: string;
  let file: string;
  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make(etcd));
    clusters = await fixture.open();
    id = await clusters.create(plan(3));
    file = join(fixture.folder, 'saved.db');
    await allNodes(clusters, id, 'up');
    await leader(clusters, id);
  });

  const etcdctl = (...args: string[]) => fixture.etcdctl(clusterOf(clusters, id), ...args);
  const one = () => ({ ...clusterOf(clusters, id), nodes: [nodeOf(clusters, id, 'n1')] });

  it(
    'with authentication: the refusal names the way out, and one start brings all nodes in',
    { timeout: LIMIT_MS },
    async () => {
      await etcdctl('put', 'kept', 'value');
      await enableAuth({ etcdctl: (args: readonly string[]) => etcdctl(...args) });
      await expect(clusters.replaceNode(id, 'n3')).rejects.toMatchObject({ code: 'MEMBERS_NEED_USER' });
      const move = () => clusters.moveNode(id, 'n3', nodeOf(clusters, id, 'n3').clientPort + 2);
      await expect(move()).rejects.toMatchObject({ code: 'MEMBERS_NEED_USER' });
      await fixture.etcdctl(one(), '--user=root:secret', 'snapshot', 'save', file);
      await clusters.stop(id);
      const statuses = () => clusters.observer(id).state.value.rows.map(({ status }) => status);
      const [before] = statuses();
      await expect(move()).rejects.toMatchObject({ code: 'MEMBERS_NEED_USER' });
      expect(await clusters.lookAtSnapshot(id, file)).toMatchObject({ hasAuth: true, hasAlarm: false });
      await expect(clusters.restore(id, file)).rejects.toMatchObject({
        code: 'RECOVERED_ALONE',
        data: { node: 'n1' },
      });
      // The new cluster has one member; that of before had three voters.
      await expect
        .poll(() => clusters.observer(id).state.value.list?.map(({ name }) => name) ?? ['n1'])
        .toEqual(['n1']);
      // What the nodes answered before tells nothing about the data that they have now.
      // etcd 3.4 tells its status without a user, so the first node may have answered again.
      const [first, ...others] = statuses();
      expect(first).not.toEqual(before);
      expect(others).toEqual([null, null]);
      if (!etcd.version.startsWith('3.4.'))
        await expect(clusters.moveLeader(id, 'n1')).rejects.toMatchObject({ code: 'MEMBERS_NEED_USER' });
      await fixture.etcdctl(one(), '--user=root:secret', 'auth', 'disable');
      await clusters.stop(id);
      await clusters.start(id);
      await allNodes(clusters, id, 'up');
      expect(await etcdctl('get', 'kept', '--print-value-only')).toBe('value\n');
    },
  );

  it('with an alarm: all nodes come back, and still show it', { timeout: LIMIT_MS }, async () => {
    await etcdctl('put', 'kept', 'value');
    const channel = new EtcdChannel(nodeOf(clusters, id, 'n1').clientUrl);
    const memberID = BigInt(`0x${clusters.observer(id).state.value.leader?.memberId ?? '0'}`);
    const request = { action: AlarmRequest_AlarmAction.ACTIVATE, memberID, alarm: AlarmType.NOSPACE };
    await channel.unary(Maintenance.method.alarm, request);
    channel.dispose();
    await allNodes(clusters, id, 'unhealthy');
    const { clientUrl } = nodeOf(clusters, id, 'n1');
    await etcdctl(`--endpoints=${clientUrl}`, 'snapshot', 'save', file);
    expect(await clusters.lookAtSnapshot(id, file)).toMatchObject({ hasAlarm: true });
    await clusters.restore(id, file);
    await allNodes(clusters, id, 'unhealthy');
    expect(clusterOf(clusters, id).nodes.map(({ joins }) => joins)).toEqual([null, null, null]);
    await etcdctl(`--endpoints=${clientUrl}`, 'alarm', 'disarm');
    await allNodes(clusters, id, 'up');
    await until('they have its keys', async () => (await etcdctl('get', 'kept')).includes('value'));
  });
});
