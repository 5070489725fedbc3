import { readFileSync } from 'node:fs';
import { isFailure } from '../../../src-main/base/failure';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { silentLog } from '../../../src-main/base/log';
import { put } from '../../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { duplicate } from '../../../src-main/keys/contents/duplicate';
import { rangesOf } from '../../../src-main/keys/folder';
import { scan } from '../../../src-main/keys/source/scan';
import { leaseSource } from '../../../src-main/leases/source';
import { findSites } from '../../../src-main/patterns/sites/find';
import { startCluster } from '../../support/etcd/etcd';
import type { EtcdNode } from '../../support/etcd/etcd-node';
import { openSearches, outcomeOf } from '../../support/keys/searches';
import { connection, serveKeys } from '../../support/keys/served-keys';
import { print, until } from '../measure';
import { text, WITHIN_MS } from './opened';

const KEYS = 1000;
const LARGE = Buffer.alloc(1_000_000, 'x');
const FOLDER = '/mixed/';
/** A restart reads the Raft log since the last snapshot into memory, which would hide what the reads cost. */
const FLAGS = ['--snapshot-count=10'];

/** Which 600 of the keys have a large value. */
const orders: Record<string, (at: number) => boolean> = {
  first: (at) => at < 600,
  last: (at) => at >= 400,
  interleaved: (at) => at % 250 >= 100,
};

const keyOf = (at: number) => text(`${FOLDER}${String(at).padStart(4, '0')}`);

/** Opens the tree, and returns the work that is measured. */
type Case = (endpoints: readonly string[], parts: DisposableStore) => Promise<() => Promise<unknown>>;

const inTree =
  (work: (served: ReturnType<typeof serveKeys>, tree: string) => Promise<unknown>): Case =>
  async (endpoints, parts) => {
    const served = parts.add(serveKeys(endpoints));
    const tree = await served.openTree();
    return () => work(served, tree);
  };

const cases: Record<string, Case> = {
  sort: inTree((served, tree) => served.sort(tree, FOLDER, 'size')),
  'sort.revision': inTree((served, tree) => served.sort(tree, FOLDER, 'revision')),
  async search(endpoints, parts) {
    const { keyspace, start } = openSearches(parts.add(clientOf(endpoints)), parts);
    await until(() => keyspace.status.value.phase.kind === 'live' || null, WITHIN_MS);
    return () => outcomeOf(start({ text: 'absent', target: 'values' }));
  },
  /** Into another cluster, because a server's memory grows with whatever is written to it. */
  async duplicate(endpoints, parts) {
    const target = parts.add(clientOf(parts.add(await startCluster({ size: 1 })).endpoints));
    const [from, { signal }] = [text(FOLDER), new AbortController()];
    const copy = { from, to: from, signal, progress: () => undefined };
    return inTree(({ client }) =>
      duplicate(scan(client, rangesOf({ prefix: from }), { signal, count: KEYS }), target, copy),
    )(endpoints, parts);
  },
  'delete.preview': inTree(async ({ keys }) => {
    await keys.contents.peekLeased({ connection, path: text(FOLDER) });
    await keys.contents.countLeased({ connection, path: text(FOLDER) });
  }),
  patterns: inTree(({ client }) => findSites(client, new AbortController().signal)),
  leases: inTree(({ client }) =>
    leaseSource(() => client)
      .ofKeys(text(FOLDER), new AbortController().signal)
      .catch((error: unknown) => {
        if (!isFailure(error) || error.code !== 'LEASE_SEARCH_TOO_WIDE') throw error;
      }),
  ),
};

/**
 * Measures etcd's peak memory while the values of 400 tiny keys and 600 of 1 MB are read. Each case restarts the server and opens
 * the tree. The floor is the peak until then. Linux.
 */
export async function strain(): Promise<void> {
  for (const [order, isLarge] of Object.entries(orders)) {
    const cluster = await startCluster({ size: 1, flags: FLAGS });
    const client = clientOf(cluster.endpoints);
    try {
      for (let at = 0; at < KEYS; at++)
        await put(client, { key: keyOf(at), value: isLarge(at) ? LARGE : text('x') }, { deadlineMs: 60_000 });
      for (const [name, open] of Object.entries(cases))
        print({ name: `strain.${order}.${name}`, unit: 'MB', ...(await peaks(cluster.node('n1'), open)) });
    } finally {
      client.dispose();
      await cluster.dispose();
    }
  }
}

async function peaks(node: EtcdNode, open: Case) {
  await node.kill('SIGTERM');
  node.start();
  await node.healthy();
  const parts = new DisposableStore();
  try {
    const work = await open([node.clientUrl], parts);
    const floor = peakMb(node);
    await work();
    return { value: peakMb(node), floor };
  } finally {
    await parts.dispose();
  }
}

function peakMb({ pid }: EtcdNode): number {
  return Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) * (1024 / 1e6);
}

function clientOf(endpoints: readonly string[]): EtcdClient {
  return new EtcdClient({ endpoints, log: silentLog });
}
