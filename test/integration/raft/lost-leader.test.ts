import { afterEach, describe, expect, it } from 'vitest';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { silentLog } from '../../../src-main/base/log';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { getKey, put } from '../../../src-main/etcd/calls/kv';
import { getAtMember } from '../../../src-main/keys/edits';
import { etcdFolders, startCluster } from '../../support/etcd/etcd';
import { remoteOf } from '../../support/etcd/remote';
import { planLearner } from '../../support/etcd/learner';
import { until } from '../../support/until';

const key = new Uint8Array(Buffer.from('/key'));
let store = new DisposableStore();
afterEach(async () => {
  await store.dispose();
  store = new DisposableStore();
});

describe.each(etcdFolders())(
  'a write to etcd $version whose followers still name a dead leader',
  ({ folder }) => {
    it('is held as soon as the leader is known to be dead, and sent once when there is another', async () => {
      // The followers wait so long before they know of no leader.
      const flags = ['--heartbeat-interval=150', '--election-timeout=1500'];
      const cluster = store.add(await startCluster({ folder, size: 3, flags }));
      const remote = store.add(remoteOf(cluster.endpoints));
      const { client, members } = remote;
      store.add(members.state.onChange(() => undefined));
      const leader = await until('a leader is known', () => {
        const { leader } = members.state.value;
        return leader && /^n\d$/.test(leader.name) && leader;
      });
      await put(client, { key, value: Buffer.from('before') });
      await cluster.node(leader.name).kill();
      await until('it is known to be dead', () => members.state.value.leader === null);
      const named = members.state.value.rows.map(({ status, failure }) => failure === null && status?.leader);
      expect(named).toContain(leader.memberId);

      const written = put(client, { key, value: Buffer.from('after') });
      await until('it is held', () => client.held.state.value.length === 1);
      await written;
      expect(members.state.value.leader?.name).not.toBe(leader.name);
      const found = await getKey(client, key);
      expect(Buffer.from(found?.value ?? []).toString()).toBe('after');
      expect(found?.version).toBe(2n);
    });
  },
);

describe.each(etcdFolders())(
  'a cluster of etcd $version with a learner that lost its quorum',
  ({ folder }) => {
    it('has no leader, though the learner still names it; holds writes, and each member still tells what it has', async () => {
      const cluster = store.add(await startCluster({ folder, size: 2 }));
      const { node: learner, join } = await planLearner(cluster, 'late');
      store.add({ dispose: () => learner.kill() });
      await join();
      await learner.healthy();
      const { client, members } = store.add(remoteOf([...cluster.endpoints, learner.clientUrl]));
      store.add(members.state.onChange(() => undefined));
      const rowOf = (name: string) => members.state.value.rows.find((row) => row.name === name);
      const first = await until('all follow one leader', () => {
        const { leader, rows } = members.state.value;
        const isNamed = /^n\d$/.test(leader?.name ?? '');
        return isNamed && rows.every(({ status }) => status?.leader === leader?.memberId) && leader;
      });
      const follower = cluster.nodes.find(({ name }) => name !== first.name);
      await put(client, { key, value: Buffer.from('before') });
      await follower?.kill();
      await until('the last voter knows no leader', () => rowOf(first.name)?.status?.leader === null);
      expect(rowOf('late')?.status?.leader).toBe(first.memberId);
      expect(members.state.value.leader).toBeNull();
      const { current } = await getAtMember(client, key);
      expect(Buffer.from(current?.value ?? []).toString()).toBe('before');

      // What this client knows, it knows from its own calls.
      const alone = store.add(new EtcdClient({ endpoints: client.endpoints, log: silentLog }));
      const written = Promise.all(
        [client, alone].map((each) => put(each, { key, value: Buffer.from('held') })),
      );
      await until('both are held', () => [client, alone].every(({ held }) => held.state.value.length === 1));
      follower?.start();
      await written;
      await until('there is a leader again', () => members.state.value.leader !== null);
    });
  },
);
