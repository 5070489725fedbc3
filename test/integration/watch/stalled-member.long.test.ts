import { describe, expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { put } from '../../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { Mirror } from '../../../src-main/etcd/watch/mirror';
import { scenarioEtcds } from '../../support/etcd/etcd';
import { forTest } from '../../support/for-test';
import { leader, LocalFixture, nodeOf, plan, startedCluster } from '../../support/local-clusters';
import { until } from '../../support/until';

describe.each(scenarioEtcds())('with etcd $version', (etcd) => {
  it.each([
    ['its only endpoint', []],
    ['the only endpoint that answers', ['http://127.0.0.1:1']],
  ])('a watch is not live while %s gets no entries from the leader', async (_, dead) => {
    const clusters = await (await forTest(LocalFixture.make(etcd))).open();
    const id = await startedCluster(clusters, plan(3));
    const from = await leader(clusters, id);
    const to = from === 'n1' ? 'n2' : 'n1';
    const connect = (node: string, others: string[] = []) => {
      const endpoints = [nodeOf(clusters, id, node).clientUrl, ...others];
      const client = new EtcdClient({ endpoints, log: silentLog });
      onTestFinished(() => client.dispose());
      return client;
    };
    const key = Buffer.from('key');
    const mirror = new Mirror(connect(to, dead), { key, rangeEnd: Buffer.from('kez') }, silentLog);
    onTestFinished(() => mirror.dispose());
    await until('it is live', () => mirror.isLive);

    // Heartbeats have a stream of their own, and still arrive.
    const trouble = { kind: 'slow', delayMs: 0, jitterMs: 0, bytesPerSecond: 5000 } as const;
    await clusters.disturb(id, { kind: 'link', from, to, bothWays: false, trouble });
    await put(connect(from), { key, value: Buffer.alloc(400_000) });
    await until('it is not live', () => !mirror.isLive);
    expect([mirror.failure?.code, mirror.keys.size]).toEqual(['DEADLINE_EXCEEDED', 0]);
    await clusters.heal(id, null);
    await until('it has the key', () => mirror.isLive && mirror.keys.size === 1);
  });
});
