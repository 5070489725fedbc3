import { isDeepStrictEqual } from 'node:util';
import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import type { ReadFrom } from '@shared/contract/base/read-from';
import { type Cluster, quotaOf } from '@shared/contract/local';
import type { HashComparison, StorageState } from '@shared/contract/storage';
import { type Recorder, recorded } from '../base/etcdctl/recorder';
import { Failure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import type { Live } from '../base/live';
import type { Log } from '../base/log';
import { PerConnection } from '../base/per-connection';
import type { Connections } from '../connections/connections';
import { expectedClusterOf } from '../etcd/expected-cluster';
import { type Revisions, revisionsOf } from '../etcd/past/span';
import type { Jobs } from '../jobs/jobs';
import type { Metrics } from '../metrics/metrics';
import type { UsageSummaries } from '../usage/summary';
import { compactHistory } from './compact';
import { defragmentInTurn, type DefragmentOptions } from './defragment';
import { Gauge } from './gauge';
import { compareHashes } from './hashes';
import type { Target } from './target';

interface Needs {
  readonly connections: Pick<Connections, 'client' | 'members' | 'originOf'>;
  readonly clusters: { readonly state: Live<{ readonly clusters: readonly Cluster[] }> };
  readonly metrics: Pick<Metrics, 'read'>;
  readonly usage: Pick<UsageSummaries, 'latest'>;
  readonly jobs: Pick<Jobs, 'run' | 'state' | 'cancel'>;
  readonly commands: Recorder;
  readonly log: Log;
}

/** The space of the members' databases, and the jobs that maintain them. */
export class Storage implements Disposable {
  readonly #gauges: PerConnection<Gauge> = new PerConnection(
    (connection) => this.#gaugeOf(connection),
    Infinity,
  );

  constructor(private readonly needs: Needs) {}

  /** Asks the members now. */
  current(connection: ConnectionRef): Promise<StorageState> {
    return this.#gauges.get(presentOf(connection)).current();
  }

  follow(connection: ConnectionRef): ReturnType<Gauge['follow']> {
    return this.#gauges.get(presentOf(connection)).follow();
  }

  /** The revisions that can be read; `oldest` is 1 before the first compaction. Needs a user who may read all keys. */
  revisions(connection: ConnectionRef, signal: AbortSignal): Promise<Revisions> {
    const { connections, log } = this.needs;
    return revisionsOf({ client: connections.client(presentOf(connection)), log, signal }, Uint8Array.of(0));
  }

  /** Starts the job, and returns its ID. MAINTENANCE_RUNNING. */
  compact(connection: ConnectionRef, revision: bigint, from: ReadFrom = {}): string {
    const target = this.#idleTarget(connection);
    return this.needs.jobs.run({
      kind: 'compact',
      about: { revision: String(revision) },
      connection,
      work: async ({ signal, step }) => {
        step('compacting', {});
        await compactHistory(target, revision, { ...expectedClusterOf(from), signal });
        return {};
      },
    }).id;
  }

  /** Starts the job, and returns its ID. MAINTENANCE_RUNNING. */
  defragment(connection: ConnectionRef, options: DefragmentOptions): string {
    const target = this.#idleTarget(connection);
    return this.needs.jobs.run({
      kind: 'defragment',
      about: {},
      connection,
      work: (report) => defragmentInTurn(target, options, report),
    }).id;
  }

  /** Runs `compareHashes` as a job, which the signal cancels. Rejects with the job's failure, or with CANCELLED. */
  compareHashes(connection: ConnectionRef, signal?: AbortSignal): Promise<HashComparison> {
    const { jobs } = this.needs;
    const target = this.#targetOf(presentOf(connection));
    return new Promise((resolve) => {
      const { id, ended } = jobs.run({
        kind: 'compareHashes',
        about: {},
        connection,
        work: async (report) => {
          const comparing = compareHashes(target, report);
          const settled = comparing.catch((error: unknown) => {
            throw report.signal.aborted ? new Failure('CANCELLED', { action: 'HashKV' }) : error;
          });
          resolve(settled);
          return { count: (await comparing).hashes.length };
        },
      });
      const cancel = () => void jobs.cancel(id);
      signal?.addEventListener('abort', cancel);
      void ended.then(() => signal?.removeEventListener('abort', cancel));
    });
  }

  /** Whether a compaction or a defragmentation of the connection runs. */
  isWriting(to: ConnectionRef): boolean {
    return this.needs.jobs.state.value.jobs.some(
      ({ kind, status, connection }) =>
        (kind === 'compact' || kind === 'defragment') &&
        status.state === 'running' &&
        isDeepStrictEqual(connection, to),
    );
  }

  retain(isThere: (connection: ConnectionRef) => boolean): Promise<void> {
    return this.#gauges.retain(isThere);
  }

  dispose(): Promise<void> {
    return this.#gauges.dispose();
  }

  /** Two defragmentations at once could stall a majority. */
  #idleTarget(connection: ConnectionRef): Target {
    if (this.isWriting(connection)) throw new Failure('MAINTENANCE_RUNNING', {});
    return this.#targetOf(connection);
  }

  #targetOf(connection: ConnectionRef): Target {
    const { connections, commands } = this.needs;
    return {
      client: connections.client(connection),
      members: connections.members(connection),
      recorded: (command, run) => recorded(commands, { connection, area: 'members', command }, run),
    };
  }

  #gaugeOf(connection: ConnectionRef): Gauge {
    const { connections, clusters, metrics, usage, log } = this.needs;
    const configured = () => {
      if (connection.kind !== 'local') return null;
      const cluster = clusters.state.value.clusters.find(({ id }) => id === connection.cluster);
      return cluster ? quotaOf(cluster.tuning) : null;
    };
    return new Gauge(
      {
        members: () => connections.members(connection),
        usage: () => usage.latest(connection),
        metrics: () => metrics.read(connection),
        configured,
        log,
      },
      this.#gauges.find(connections.originOf(connection)),
    );
  }
}
