import { readFileSync } from 'node:fs';
import { isFailure } from '../../../src-main/base/failure';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { silentLog } from '../../../src-main/base/log';
import { put } from '../../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { leaseSource } from '../../../src-main/leases/source';
import { findSites } from '../../../src-main/patterns/sites/find';
import { startCluster } from '../../support/etcd/etcd';
import type { EtcdNode } from '../../support/etcd/etcd-node';
import { copyOf, openChanges } from '../../support/keys/opened-changes';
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
type Order = (at: number) => boolean;
const orders = {
  first: (at) => at < 600,
  last: (at) => at >= 400,
  interleaved: (at) => at % 250 >= 100,
} satisfies Record<string, Order>;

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
    return inTree(({ client }) => {
      const changes = parts.add(openChanges(({ kind }) => (kind === 'local' ? target : client)));
      return changes.apply(copyOf(FOLDER, FOLDER, connection, { kind: 'local', cluster: 'target' }));
    })(endpoints, parts);
  },
  'delete.preview': inTree(async ({ keys }) => {
    await keys.contents.peekLeased({ connection, path: text(FOLDER) });
    await keys.contents.countLeased({ connection, path: text(FOLDER) });
    await keys.fitsUndo({ connection, prefix: text(FOLDER) });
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

const duplicateInPlace = inTree(({ changes }) => changes.apply(copyOf(FOLDER, '/copy/', connection)));

/**
 * Measures etcd's peak memory while the values of 400 tiny keys and 600 of 1 MB are read. Each case restarts the server and opens
 * the tree. The floor is the peak until then. For a copy within the server, it is the peak of putting the same values. Linux.
 */
export async function strain(): Promise<void> {
  for (const [order, isLarge] of Object.entries(orders))
    await withFolder(isLarge, async (node) => {
      for (const [name, open] of Object.entries(cases))
        print({ name: `strain.${order}.${name}`, unit: 'MB', ...(await peaks(node, open)) });
    });
  const putAgain = inTree(({ client }) => fill(client, '/copy/', orders.last));
  const { value: floor } = await withFolder(orders.last, (node) => peaks(node, putAgain));
  const { value } = await withFolder(orders.last, (node) => peaks(node, duplicateInPlace));
  print({ name: 'strain.last.duplicate.in-place', unit: 'MB', value, floor });
}

async function withFolder<T>(isLarge: Order, use: (node: EtcdNode) => Promise<T>): Promise<T> {
  const cluster = await startCluster({ size: 1, flags: FLAGS });
  const client = clientOf(cluster.endpoints);
  try {
    await fill(client, FOLDER, isLarge);
    return await use(cluster.node('n1'));
  } finally {
    client.dispose();
    await cluster.dispose();
  }
}

async function fill(client: EtcdClient, folder: string, isLarge: Order): Promise<void> {
  for (let at = 0; at < KEYS; at++) {
    const key = text(`${folder}${String(at).padStart(4, '0')}`);
    await put(client, { key, value: isLarge(at) ? LARGE : text('x') }, { deadlineMs: 60_000 });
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
