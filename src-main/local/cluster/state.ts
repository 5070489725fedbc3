import type { Cluster } from '@shared/contract/local';
import { updateOf } from '@shared/etcd/versions';
import type { ClusterRecord } from '../record/record';

/** What is known of a cluster besides its record. `written`: see `writtenBy`. */
interface Known extends Pick<
  Cluster,
  'folder' | 'isFolderGone' | 'nodes' | 'busy' | 'runningSince' | 'recoveryUndone' | 'tls' | 'user'
> {
  readonly written: string | null;
}

/** A cluster as the windows see it. */
export function stateOf(record: ClusterRecord, { written, ...known }: Known): Cluster {
  const { id, name, createdAt, etcd, tuning, keepRunning, before, drill, rolling } = record;
  // An etcd that was replaced at its path is no longer there to go back to.
  const canGoBack =
    before && before.etcd.path !== etcd.path && updateOf(written, before.etcd.version).kind !== 'older';
  return {
    id,
    name,
    createdAt,
    version: etcd.version,
    etcdPath: etcd.path,
    dataVersion: written,
    etcdChangedAt: record.etcdChangedAt,
    etcdBefore: canGoBack ? { version: before.etcd.version, path: before.etcd.path } : null,
    rolling: rolling && { version: rolling.etcd.version, path: rolling.etcd.path, nodes: rolling.nodes },
    tuning,
    keepRunning,
    isShared: record.isShared ?? false,
    security: record.security,
    awaitsAuth: record.awaitsAuth,
    faults: record.faults ?? [],
    leftByDrill: drill?.isOver ? drill.title : undefined,
    ...known,
  };
}
