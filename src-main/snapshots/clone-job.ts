import { rm } from 'node:fs/promises';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { CloneRequest } from '@shared/contract/snapshots';
import { compareMinors } from '@shared/etcd/versions';
import { versionsOf } from '@shared/health/glance';
import { withHome } from '../base/files/typed-path';
import type { Backups } from '../backups/backups';
import type { Connections } from '../connections/connections';
import type { Jobs } from '../jobs/jobs';
import type { JobReport } from '../jobs/running-job';
import type { LocalClusters } from '../local/local-clusters';
import type { Sources } from '../sources/sources';
import type { Toolchain } from '../toolchain/toolchain';
import type { SnapshotConnections } from './snapshot-connections';

export interface CloneNeeds {
  readonly jobs: Pick<Jobs, 'run'>;
  readonly clusters: Pick<LocalClusters, 'clone'>;
  readonly connections: Pick<Connections, 'members'>;
  readonly backups: Pick<Backups, 'saveSnapshot'>;
  readonly sources: Pick<Sources, 'transfers'>;
  readonly toolchain: Pick<Toolchain, 'state'>;
}

/** Starts the job of `snapshots.clone`, and returns its ID. */
export function startClone(request: CloneRequest, needs: CloneNeeds, snapshots: SnapshotConnections): string {
  const { name, source } = request;
  return needs.jobs.run({
    kind: 'cloneToLocal',
    about: { name },
    connection: 'connection' in source ? source.connection : null,
    work: async (report) => {
      if ('path' in source) return cloneFile(withHome(source.path), request, needs, report);
      const { connection } = source;
      const path = connection.kind === 'remote' ? await snapshots.pathOf(connection.id) : null;
      return path === null
        ? cloneRunning(connection, request, needs, report)
        : cloneFile(path, request, needs, report);
    },
  }).id;
}

type Report = JobReport<'cloneToLocal'>;

async function cloneFile(path: string, request: CloneRequest, needs: CloneNeeds, report: Report) {
  const order = { ...orderOf(request, needs, report), version: null, file: () => Promise.resolve(path) };
  return { cluster: await needs.clusters.clone(order) };
}

async function cloneRunning(
  connection: ConnectionRef,
  request: CloneRequest,
  needs: CloneNeeds,
  report: Report,
) {
  const { backups, clusters, connections, sources } = needs;
  const path = await sources.transfers.newPath();
  // During a rolling upgrade the data has the oldest version.
  const [version = null] = versionsOf(connections.members(connection).state.value, false).toSorted(
    compareMinors,
  );
  const file = async () => {
    report.step('saving', {});
    await backups.saveSnapshot(connection, path, report);
    report.progress(null);
    return path;
  };
  try {
    return { cluster: await clusters.clone({ ...orderOf(request, needs, report), version, file }) };
  } finally {
    await rm(path, { force: true });
  }
}

function orderOf({ name, size }: CloneRequest, { toolchain }: CloneNeeds, { signal, step }: Report) {
  const restoring = (version: string) => step('restoring', { version });
  return { name, size, signal, restoring, installed: toolchain.state.value };
}
