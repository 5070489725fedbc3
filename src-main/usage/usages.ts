import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import type { Measure, ScanRequest, UsageFolder, UsageScan, UsageState } from '@shared/contract/usage';
import { Failure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import { aborted, derived, type Live, LiveValue } from '../base/live';
import type { Log } from '../base/log';
import { PerConnection } from '../base/per-connection';
import type { Connections } from '../connections/connections';
import { databaseBytes } from '../etcd/calls/page-limit';
import { searchBytes } from '../etcd/past/replay';
import type { JobHandle, Jobs } from '../jobs/jobs';
import type { JobReport } from '../jobs/running-job';
import type { SourceOpener } from '../sources/source';
import { listFolder, topPlaces } from './folders';
import type { UsageNode } from './scan/folder-totals';
import { scanUsage } from './scan/scan-usage';
import type { UsageSummaries } from './summary';

interface Needs {
  readonly connections: Pick<Connections, 'client'>;
  readonly sources: SourceOpener;
  readonly jobs: Pick<Jobs, 'run' | 'isRunning' | 'dismiss' | 'cancel'>;
  readonly log: Log;
}

interface Kept {
  readonly job: JobHandle<'scanUsage'> | null;
  readonly result: {
    readonly scan: UsageScan;
    readonly root: UsageNode;
    /** False once the connection was edited, or leads to another cluster or history. */
    readonly isCurrent: () => boolean;
  } | null;
}

const NOTHING: Kept = { job: null, result: null };
const SLASH = [Buffer.from('/')];

const currentOf = ({ result }: Kept) => (result?.isCurrent() ? result : null);

/** The latest scan of each connection, and the jobs that make them. */
export class Usages implements UsageSummaries, Disposable {
  readonly #kept = new PerConnection(
    () => ({ live: new LiveValue(NOTHING), dispose: () => undefined }),
    Infinity,
  );

  constructor(private readonly needs: Needs) {}

  state(connection: ConnectionRef): Live<UsageState> {
    return derived(this.#of(connection), (kept) => ({
      job: kept.job?.id ?? null,
      scan: currentOf(kept)?.scan ?? null,
    }));
  }

  latest(connection: ConnectionRef): Live<UsageScan | null> {
    return derived(this.state(connection), ({ scan }) => scan);
  }

  /** See `usage.folder` in the contract. */
  folder(connection: ConnectionRef, path: Uint8Array, by: Measure): UsageFolder {
    const result = currentOf(this.#of(connection).value);
    if (!result) throw new Failure('NOT_FOUND', { what: 'list', name: 'usage' });
    return listFolder(result.root, path, by);
  }

  /** Starts a scan, or returns the one that runs. Throws NOT_FOUND. */
  start(request: ScanRequest): JobHandle<'scanUsage'> {
    const connection = presentOf(request.connection);
    const kept = this.#of(connection);
    const running = this.#running(connection);
    if (running) return running;
    const { jobs, connections, sources, log } = this.needs;
    const client = connections.client(connection);
    const work = async (report: JobReport<'scanUsage'>) => {
      const { scan, root } = await scanUsage({ ...report, client, sources, log }, { ...request, connection });
      const expected = client.lineage.present;
      const isCurrent = () => !client.disposed && !client.lineage.hasLeft(expected);
      const places = { largest: topPlaces(root, 'bytes'), busiest: topPlaces(root, 'writes') };
      kept.value = { job: null, result: { scan: { ...scan, ...places }, root, isCurrent } };
      return { count: root.keys };
    };
    // A new scan replaces one that failed, also in the list of jobs.
    if (kept.value.job) jobs.dismiss(kept.value.job.id);
    const job = jobs.run({ kind: 'scanUsage', about: {}, connection, work });
    kept.value = { ...kept.value, job };
    return job;
  }

  /** Scans a database that etcd can load at once. Nobody asked for that job, so it leaves the list when it is done. */
  async startIfSmall(request: ScanRequest, signal?: AbortSignal): Promise<void> {
    const bytes = await databaseBytes(this.needs.connections.client(presentOf(request.connection)), signal);
    if (bytes === null || bytes > searchBytes(0) || this.#running(request.connection)) return;
    const { id, ended } = this.start(request);
    void ended.then(({ state }) => {
      if (state === 'done') this.needs.jobs.dismiss(id);
    });
  }

  async measure(connection: ConnectionRef, signal: AbortSignal): Promise<UsageScan> {
    const isOwn = this.#running(connection) === null;
    const job = this.start({ connection, delimiters: SLASH, depth: 0 });
    const status = await Promise.race([job.ended, aborted(signal)]);
    if (!status && isOwn) await this.needs.jobs.cancel(job.id);
    const scan = this.latest(connection).value;
    if (status?.state === 'done' && scan) return scan;
    if (status?.state !== 'failed') throw new Failure('CANCELLED', { action: 'Range' });
    const { trouble } = status;
    throw trouble.kind === 'bug'
      ? new Error(trouble.detail)
      : new Failure(trouble.failure.code, trouble.failure.data);
  }

  retain(isThere: (connection: ConnectionRef) => boolean): Promise<void> {
    return this.#kept.retain(isThere);
  }

  dispose(): Promise<void> {
    return this.#kept.dispose();
  }

  #of(connection: ConnectionRef): LiveValue<Kept> {
    return this.#kept.get(presentOf(connection)).live;
  }

  #running(connection: ConnectionRef): JobHandle<'scanUsage'> | null {
    const { job } = this.#of(connection).value;
    return job && this.needs.jobs.isRunning(job.id) ? job : null;
  }
}
