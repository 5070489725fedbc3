import { rm } from 'node:fs/promises';
import { AT_SOCKETS, socketIn } from '../../src-main/local/process/listening';
import { planCluster } from '../support/etcd/etcd';
import type { TestNode } from '../support/etcd/etcd-node';
import { putAll } from '../support/etcd/put-all';
import type { TestRelay } from '../support/test-relay';
import { until } from '../support/until';
import { median, print } from './measure';

const ROUNDS = 9;
/** MiB. */
const SIZE = 400;
const AT_ONCE = 10;

/**
 * Measures how long a new follower of a real etcd takes to receive a snapshot of 400 MiB through the relay, where it listens at a
 * socket as local nodes do; the floor is a direct link.
 */
export async function linkSnapshot(links: TestRelay): Promise<void> {
  const cluster = await planCluster({ size: 3, flags: ['--snapshot-count=100'] });
  try {
    const [follower, ...others] = cluster.nodes;
    if (!follower) throw new Error('no node');
    const receive = async (flags: readonly string[]) => {
      // After a restart the others keep only what came after their last snapshot, and forget what the follower had.
      await Promise.all(others.map((node) => node.kill()));
      for (const node of others) node.start();
      await cluster.healthy();
      follower.start(['--initial-cluster-state=existing', ...flags]);
      // The times are in the log. To read it often would take a core from what is measured.
      const took = await until('the follower has a snapshot', () => snapshotTook(follower), { everyMs: 500 });
      await follower.kill();
      for (const path of [follower.dataFolder, follower.logFile]) await rm(path, { recursive: true });
      return took;
    };
    for (const node of others) node.start();
    await cluster.healthy();
    await fill(others[0]?.clientUrl ?? '');
    const port = Number(new URL(follower.peerUrl).port);
    const rounds: { direct: number; linked: number }[] = [];
    for (let round = 0; round < ROUNDS; round++) {
      const direct = await receive([]);
      await links.open(port, socketIn(follower.folder, AT_SOCKETS.peer) ?? '');
      rounds.push({ direct, linked: await receive([`--listen-peer-urls=${AT_SOCKETS.peer}`]) });
      await links.close(port);
    }
    print({
      name: 'link.snapshot',
      value: median(rounds.map(({ linked }) => linked)),
      unit: 'ms',
      floor: median(rounds.map(({ direct }) => direct)),
    });
  } finally {
    await cluster.dispose();
  }
}

async function fill(endpoint: string): Promise<void> {
  const value = Buffer.alloc(2 ** 20, 'v');
  for (let at = 0; at < SIZE; at += AT_ONCE)
    await putAll(
      endpoint,
      Array.from({ length: AT_ONCE }, (_, index) => [String(at + index), value] as const),
    );
}

/** By the node's log, in milliseconds; null until it has saved one. */
function snapshotTook(node: TestNode): number | null {
  const at = (message: string) => {
    const [, time] = new RegExp(`"ts":"([^"]+)"[^\\n]*"msg":"${message}`).exec(node.log()) ?? [];
    return time === undefined ? null : Date.parse(time);
  };
  const [start, end] = [at('receiving database snapshot'), at('received and saved database snapshot')];
  return start === null || end === null ? null : end - start;
}
