import { join } from 'node:path';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { defaultTuning, quotaOf } from '@shared/contract/local';
import type { HostCapabilities } from '../base/host/capabilities';
import type { Log } from '../base/log';
import { PerConnection } from '../base/per-connection';
import type { Connections } from '../connections/connections';
import type { LocalClusters } from '../local/local-clusters';
import type { Timelines } from '../timeline/timelines';
import { Workload } from './workload';

interface Needs {
  readonly connections: Pick<Connections, 'client' | 'specOfAll'>;
  readonly clusters: Pick<LocalClusters, 'state'>;
  readonly timelines: Pick<Timelines, 'of'>;
  readonly dataFolder: string;
  readonly host: Pick<HostCapabilities, 'launcher'>;
  readonly log: Log;
}

export type Workloads = PerConnection<Workload>;

/** The workload of each connection, whether a user or a drill starts it. */
export function openWorkloads({ connections, clusters, timelines, dataFolder, host, log }: Needs): Workloads {
  const tuningOf = (to: ConnectionRef) =>
    clusters.state.value.clusters.find(({ id }) => to.kind === 'local' && id === to.cluster)?.tuning;
  const make = (connection: ConnectionRef) =>
    new Workload({
      client: () => connections.client(connection),
      target: () => connections.specOfAll(connection),
      isLocal: connection.kind === 'local',
      quota: () => quotaOf(tuningOf(connection) ?? defaultTuning),
      timeline: timelines.of(connection),
      folder: join(dataFolder, 'workloads'),
      launcher: host.launcher,
      log,
    });
  return new PerConnection(make, Infinity);
}
