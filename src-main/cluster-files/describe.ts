import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ClusterDescription, SaveOrder } from '@shared/contract/cluster-files';
import { isServing } from '@shared/contract/nodes';
import type { ConnectionSource } from '@shared/contract/sources';
import { isAccessDenied } from '@shared/contract/base/refusals';
import { Failure, isFailure } from '../base/failure';
import type { Connections } from '../connections/connections';
import { authStatusOf } from '../etcd/accounts/auth-status';
import { readAll } from '../etcd/accounts/read-accounts';
import type { EtcdClient } from '../etcd/client/client';
import type { LocalClusters } from '../local/local-clusters';
import type { SourceOpener } from '../sources/source';
import type { KeyValue } from './blueprint';
import { isForFiles } from './flags';
import { clusterYaml } from './write';

export interface DescribeNeeds {
  readonly clusters: Pick<LocalClusters, 'state'>;
  readonly connections: Pick<Connections, 'client'>;
  readonly sources: SourceOpener;
}

/** More keys than a person would edit go into a file of their own. Even escaped, these bytes fit a cluster file. */
const MAX_INLINE = { keys: 1000, bytes: 256 * 1024 };

/** See `describe` of the contract. */
export async function describeCluster(
  order: SaveOrder,
  { clusters, connections, sources }: DescribeNeeds,
  signal: AbortSignal,
): Promise<ClusterDescription> {
  const cluster = clusters.state.value.clusters.find(({ id }) => id === order.cluster);
  if (!cluster) throw new Failure('NOT_FOUND', { what: 'cluster', name: order.cluster });
  const connection = { kind: 'local', cluster: cluster.id } as const;
  const serves = cluster.nodes.some(({ state }) => isServing(state));
  const accounts = serves ? await accountsOf(connections.client(connection), signal) : null;
  const read = order.keys && (await keysOf(connection, order.keys, sources, signal));
  return {
    yaml: clusterYaml(cluster, accounts, read ? read.inline : []),
    hasAccounts: accounts !== null,
    droppedFlags: cluster.tuning.extraFlags.filter((flag) => !isForFiles(flag)),
    keys: read?.keys ?? null,
  };
}

/** null when Quorate's user may not list them. */
async function accountsOf(client: EtcdClient, signal: AbortSignal) {
  try {
    const { isComplete, users, roles } = await readAll(client, signal);
    return isComplete ? { users, roles, hasAuth: (await authStatusOf(client, signal)).enabled } : null;
  } catch (error) {
    if (isFailure(error) && isAccessDenied(error.code)) return null;
    throw error;
  }
}

/** `inline` is null when the keys are too many for the file. */
async function keysOf(
  connection: ConnectionRef,
  { prefix, withLeased }: NonNullable<SaveOrder['keys']>,
  sources: SourceOpener,
  signal: AbortSignal,
) {
  const whole: ConnectionSource = { kind: 'connection', connection, prefix };
  const opened = await sources.open(whole, signal);
  const [first, leased]: [KeyValue[], Uint8Array[]] = [[], []];
  let [count, bytes] = [0, 0];
  for await (const page of opened.pages({ signal }))
    for (const { key, value, lease } of page) {
      if (lease !== 0n) leased.push(new Uint8Array(key));
      if (lease !== 0n && !withLeased) continue;
      count++;
      bytes += key.length + value.length;
      if (count <= MAX_INLINE.keys && bytes <= MAX_INLINE.bytes)
        first.push({ key: new Uint8Array(key), value: new Uint8Array(value) });
    }
  const selection: ConnectionSource['selection'] =
    withLeased || leased.length === 0
      ? undefined
      : { kind: 'listed', keys: [], folders: [prefix], except: { keys: leased, folders: [] } };
  const source = { ...whole, selection, revision: String(opened.revision) };
  const isSeparate = first.length < count;
  return { inline: isSeparate ? null : first, keys: { source, count, leased: leased.length, isSeparate } };
}
