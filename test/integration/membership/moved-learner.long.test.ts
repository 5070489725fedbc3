import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { findPorts } from '../../../src-main/local/process/ports';
import { scenarioEtcds } from '../../support/etcd/etcd';
import { forTest } from '../../support/for-test';
import {
  clusterOf,
  LocalFixture,
  nodeOf,
  nodeState,
  plan,
  startedCluster,
} from '../../support/local-clusters';
import { until } from '../../support/until';

describe.each(scenarioEtcds())('a learner that gets other ports, with etcd $version', (etcd) => {
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  let id: string;
  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make(etcd));
    clusters = await fixture.open();
    id = await startedCluster(clusters, plan(1));
    await clusters.addNode(id, false);
    await untilJoined();
  });

  const n2 = () => nodeOf(clusters, id, 'n2');
  const atVoter = (...args: string[]) =>
    fixture.etcdctl({ ...clusterOf(clusters, id), nodes: [nodeOf(clusters, id, 'n1')] }, ...args);
  async function untilJoined(): Promise<void> {
    await nodeState(clusters, id, 'n2', 'up');
    await until('n2 has joined', () => n2().joins === null && n2().movedFrom === undefined);
  }
  async function move(): Promise<void> {
    await clusters.moveNode(id, 'n2', await findPorts(n2().peerPort + 1, { count: 2, reserved: new Map() }));
  }
  /** Raft hands the leadership only to a voter, whatever the member list says. */
  async function expectVote(): Promise<void> {
    await untilJoined();
    await clusters.moveLeader(id, 'n2');
    expect(clusters.observer(id).state.value.leader?.name).toBe('n2');
  }

  it('stays a learner', async () => {
    await move();
    await untilJoined();
    expect(await atVoter('member', 'list')).toMatch(new RegExp(`:${n2().peerPort}, .*, true$`, 'm'));
  });

  it('keeps its data while that is the last copy on disk', async () => {
    await clusters.stopNode(id, 'n2');
    await rm(join(nodeOf(clusters, id, 'n1').folder, 'data'), { recursive: true });
    await nodeState(clusters, id, 'n1', 'unhealthy');
    // Only some versions need a replacement for a move.
    await move().catch(() => undefined);
    expect(existsSync(join(n2().folder, 'data', 'member'))).toBe(true);
    await expect(clusters.replaceNode(id, 'n2')).rejects.toMatchObject({ code: 'LAST_COPY' });
    await expect(clusters.removeNode(id, 'n2')).rejects.toMatchObject({ code: 'LAST_COPY' });
  });

  it('gets the vote that it waits for', async () => {
    await clusters.stopNode(id, 'n2');
    clusters.promoteNode(id, 'n2');
    await move();
    expect(n2().state.kind).toBe('stopped');
    await clusters.startNode(id, 'n2');
    await expectVote();
  });

  it('gets its vote although it was listed at its old port before it ever ran', async () => {
    await clusters.stopNode(id, 'n2');
    clusters.promoteNode(id, 'n2');
    const holder = createServer().listen(n2().clientPort, '127.0.0.1');
    await expect(clusters.replaceNode(id, 'n2').finally(() => holder.close())).rejects.toMatchObject({
      code: 'REPLACED_IN_PART',
    });
    const add = ['member', 'add', 'n2', '--learner', `--peer-urls=http://127.0.0.1:${n2().peerPort}`];
    // etcd derives the ID from the URL and the time in seconds, and refuses a removed member's ID.
    await until('n2 is listed', () => atVoter(...add).catch(() => null));
    await move();
    await clusters.startNode(id, 'n2');
    await expectVote();
  });
});
