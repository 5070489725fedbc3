import { join } from 'node:path';
import type { EtcdctlCommand } from '../../../src-main/base/etcdctl/recorder';
import { RemoteMembership } from '../../../src-main/members/remote-membership';
import type { RemoteMembersSource } from '../../../src-main/members/source';
import { freePorts } from '../ports';
import { cleanEnv } from './clean-env';
import type { TestCluster } from './etcd';
import { TestNode } from './etcd-node';

/** Changes the members behind `source`. The words of each command go to `log`. */
export function membershipOf(source: RemoteMembersSource, log: string[] = [], clusterId?: string) {
  const recorded = <T>({ words }: EtcdctlCommand, run: () => Promise<T>) => {
    log.push(words.join(' '));
    return run();
  };
  return new RemoteMembership({ source, clusterId, recorded });
}

/** Ports for a new member, and a way to start it with the flags that Quorate gives. The test ends it. */
export async function planMember(cluster: TestCluster, name: string) {
  const [clientPort = 0, peerPort = 0] = await freePorts(2);
  const start = (flags: readonly string[]) => {
    const place = { name, clientPort, peerPort, binary: join(cluster.folder, 'etcd'), data: cluster.data };
    const node = new TestNode({ ...place, env: cleanEnv(), initialCluster: '', flags });
    node.start();
    return node;
  };
  return { peerUrl: `http://127.0.0.1:${peerPort}`, start };
}
