import { type CreateCluster, defaultTuning, quotaOf } from '@shared/contract/local';
import { AlarmRequest_AlarmAction, Maintenance } from '../../etcd/gen/maintenance_pb';
import { hasAuthIn, minorIn, sizeOf } from '../data/stored-versions';
import type { LocalNode } from '../node/node';
import type { ClusterRecord } from '../record/record';
import { etcdForClone, type Installed } from './clone-etcd';
import type { Recovery } from './recovery';
import { contentsOf } from './snapshot-contents';

/** What is cloned, and into what. */
export interface CloneOrder extends Pick<CreateCluster, 'name' | 'size'> {
  readonly installed: Installed;
  /** The version of the original, if it is known. A clone that no etcd here could run then fails before `file` is called. */
  readonly version: string | null;
  /** Gets the snapshot, and returns its path. */
  readonly file: () => Promise<string>;
  /** Called when the cluster exists, with the version of its etcd. */
  readonly restoring: (version: string) => void;
  readonly signal: AbortSignal;
}

interface NewCluster {
  readonly id: string;
  readonly recovery: Recovery;
  stop(): Promise<void>;
}

/** See `Registry`. */
interface Clusters<Cluster> {
  takenNames(): { refuse(name: string): void };
  resolve(path: string | null): Promise<ClusterRecord['etcd']>;
  oneByOne<T>(work: () => Promise<T>): Promise<T>;
  make(input: CreateCluster, etcd: ClusterRecord['etcd']): Promise<Cluster>;
  delete(cluster: Cluster): Promise<void>;
}

const GIB = 2 ** 30;

/**
 * Makes a running cluster with the data, revisions and history of a snapshot, and returns its ID. The cluster has an ID and members of
 * its own, and none of the original's alarms. Data with authentication gets mutual TLS: etcd takes our certificate as root's, so no
 * password of the original is needed. After a failure or a cancel the cluster is deleted. Throws NAME_TAKEN, CLONE_NEEDS_ETCD, and as
 * `Recovery.fromSnapshot`.
 */
export async function cloneCluster<Cluster extends NewCluster>(
  { name, size, installed, signal, ...order }: CloneOrder,
  clusters: Clusters<Cluster>,
): Promise<string> {
  clusters.takenNames().refuse(name);
  etcdForClone(installed, order.version);
  const file = await order.file();
  // Only `contentsOf` says what is wrong with a file.
  const bytes = sizeOf(file) ?? (await contentsOf(file, signal)).size;
  const etcd = await clusters.resolve(etcdForClone(installed, minorIn(file)));
  const input: CreateCluster = {
    name,
    size,
    etcdPath: etcd.path,
    firstPort: null,
    tuning: { ...defaultTuning, quotaBytes: quotaFor(bytes) },
    security: hasAuthIn(file) ? 'mutual-tls' : 'none',
  };
  signal.throwIfAborted();
  const cluster = await clusters.oneByOne(() => clusters.make(input, etcd));
  let stopped: Promise<void> | undefined;
  // A stop ends a restore as soon as that is safe.
  const stop = () => void (stopped = cluster.stop().catch(() => undefined));
  signal.addEventListener('abort', stop);
  try {
    signal.throwIfAborted();
    order.restoring(etcd.version);
    await cluster.recovery.asClone(file, disarmAll);
    signal.throwIfAborted();
    return cluster.id;
  } catch (error) {
    await stopped;
    // If it cannot be deleted, it stays in the list, where the user can try again.
    await clusters.delete(cluster).catch(() => undefined);
    throw error;
  } finally {
    signal.removeEventListener('abort', stop);
  }
}

/** Room for twice the data, so that a clone of a full cluster takes writes; 0 for etcd's default. Bytes. */
function quotaFor(bytes: number): number {
  return 2 * bytes <= quotaOf(defaultTuning) ? 0 : Math.ceil((2 * bytes) / GIB) * GIB;
}

/** The alarms in the data are about the members of the original. */
async function disarmAll(node: LocalNode): Promise<void> {
  const channel = node.openChannel();
  try {
    const { alarms } = await channel.unary(Maintenance.method.alarm, {
      action: AlarmRequest_AlarmAction.GET,
    });
    for (const { memberID, alarm } of alarms)
      await channel.unary(Maintenance.method.alarm, {
        action: AlarmRequest_AlarmAction.DEACTIVATE,
        memberID,
        alarm,
      });
  } finally {
    channel.dispose();
  }
}
