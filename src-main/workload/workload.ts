import { randomBytes } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { ConnectionSpec } from '@shared/contract/connections';
import { CLUSTER, type Happening } from '@shared/contract/moments';
import type { WorkloadEnd, WorkloadPlan, WorkloadRun } from '@shared/contract/workload';
import { Failure, isFailure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import { type Live, LiveValue } from '../base/live';
import type { Log } from '../base/log';
import type { Launcher } from '../base/programs/launcher';
import { clockRollback } from '../base/scheduling/clock-rollback';
import { grantLease, revokeLease } from '../etcd/calls/lease';
import type { EtcdClient } from '../etcd/client/client';
import type { ExpectedCluster } from '../etcd/expected-cluster';
import type { Timeline } from '../timeline/timeline';
import { placeForHistory } from './history-folder';
import type { WorkloadSpec, Progress } from './protocol';
import { type RunningLoad, startLoad } from './start-load';

/** When the app crashes, the keys of a workload are gone after this time: their lease ends. Seconds. */
const LEASE_SECONDS = 60;
/** A cluster that does not remove the keys within this time does so later, when their lease ends. Milliseconds. */
const REMOVAL_MS = 10_000;
/** The same while the app closes. */
const HASTY_REMOVAL_MS = 1000;

export interface WorkloadNeeds {
  /** The connection's own client, which refuses writes when the connection is read-only. */
  readonly client: () => EtcdClient;
  readonly target: () => Promise<ConnectionSpec>;
  /** On a local cluster the workload outlives a removed node, since it is meant to show what that costs. */
  readonly isLocal: boolean;
  /** See `WorkloadSpec`. */
  readonly quota: () => number;
  readonly timeline: Pick<Timeline, 'add' | 'addClients'>;
  /** Where histories are kept. */
  readonly folder: string;
  readonly launcher: Launcher;
  readonly log: Log;
}

interface StartOptions extends ExpectedCluster {
  /** See `WorkloadSpec`. */
  readonly isAudited?: boolean;
  /** Cancels the start while it waits for a leader. */
  readonly unsent?: AbortSignal | undefined;
}

interface WorkloadState {
  readonly run: WorkloadRun | null;
}

/** The workload of a connection, one at a time. All its keys are attached to one lease, and go with it. */
export class Workload implements Disposable {
  readonly #needs: WorkloadNeeds;
  readonly #state = new LiveValue<WorkloadState>({ run: null });
  #starting: Promise<void> | null = null;
  #load: RunningLoad | null = null;
  #ended: Promise<void> = Promise.resolve();
  #isDisposed = false;

  constructor(needs: WorkloadNeeds) {
    this.#needs = needs;
  }

  get state(): Live<WorkloadState> {
    return this.#state;
  }

  /** From its start until its keys are removed. */
  get isRunning(): boolean {
    return (this.#load ?? this.#starting) !== null;
  }

  /** For the failures see the contract. */
  start(plan: WorkloadPlan, options: StartOptions = {}): Promise<void> {
    if (this.isRunning) return Promise.reject(new Failure('WORKLOAD_RUNNING', {}));
    this.#starting = this.#start(plan, options).finally(() => (this.#starting = null));
    return this.#starting;
  }

  async stop(): Promise<void> {
    this.#load?.stop({ kind: 'stopped' });
    await this.#ended;
  }

  /** Forgets the one that has ended. */
  dismiss(): void {
    if (!this.#load) this.#state.value = { run: null };
  }

  async dispose(): Promise<void> {
    this.#isDisposed = true;
    this.#load?.kill();
    await this.#ended;
  }

  async #start(plan: WorkloadPlan, { isAudited = false, ...options }: StartOptions): Promise<void> {
    const { client, folder, quota, isLocal } = this.#needs;
    const target = await this.#targetOf(plan);
    const id = randomBytes(4).toString('hex');
    const history = placeForHistory(folder, id);
    const { id: lease } = await grantLease(client(), { ttl: LEASE_SECONDS }, options);
    const running = isLocal ? client().endpoints : null;
    this.#run({ id, plan, isAudited, target, running, quota: quota(), lease, history }, client());
  }

  async #targetOf({ endpoints }: WorkloadPlan): Promise<ConnectionSpec> {
    const target = await this.#needs.target();
    const unknown = endpoints?.find((endpoint) => !target.endpoints.includes(endpoint));
    if (unknown !== undefined) throw new Failure('NOT_FOUND', { what: 'node', name: unknown });
    return { ...target, endpoints: endpoints ?? target.endpoints };
  }

  #run(spec: WorkloadSpec, client: EtcdClient): void {
    const { id, plan, history } = spec;
    const { launcher, log, timeline } = this.#needs;
    const startedAt = new Date().toISOString();
    this.#state.value = {
      run: { id, plan, startedAt, phase: { kind: 'running' }, figures: null, history },
    };
    const lagThen = clockRollback.lag();
    const tell = ({ figures, news }: Progress) => {
      timeline.addClients(news, lagThen);
      this.#tell({ figures });
    };
    this.#mark({ kind: 'load-starts' });
    const load = startLoad(spec, { launcher, log, tell });
    this.#load = load;
    const redirects = client.onRedirect(() => {
      if (spec.running) load.setRunning(client.endpoints);
      void this.#stopIfRedirected(spec.target, load);
    });
    void load.ended.then(() => redirects.dispose());
    this.#ended = this.#afterwards(spec.lease, client.lineage.clusterId, load);
    if (this.#isDisposed) load.kill();
  }

  /** The load has its own clients, which would keep using an endpoint that the user has removed. */
  async #stopIfRedirected(used: ConnectionSpec, load: RunningLoad): Promise<void> {
    const now = await this.#needs.target().catch(() => null);
    const left = used.endpoints.filter((endpoint) => now?.endpoints.includes(endpoint));
    // With less than half of the nodes, the load could report an outage while a quorum serves.
    const hasHalf = 2 * left.length >= (now?.endpoints.length ?? Infinity);
    const hasEndpoints = left.length === used.endpoints.length || (this.#needs.isLocal && hasHalf);
    if (!hasEndpoints || !isDeepStrictEqual({ ...now, endpoints: used.endpoints }, used))
      load.stop({ kind: 'redirected' });
  }

  async #afterwards(lease: bigint, clusterId: bigint, { ended }: RunningLoad): Promise<void> {
    const { why, check } = await ended;
    this.#mark({ kind: 'load-ends', check });
    this.#tell({ phase: { kind: 'ending' } });
    const removed = await this.#remove(lease, clusterId, why);
    this.#load = null;
    this.#tell({ phase: { kind: 'ended', why, check, removed } });
  }

  /** Whether the keys are gone. The connection may lead to another cluster by now, which cannot tell. */
  async #remove(lease: bigint, clusterId: bigint, why: WorkloadEnd): Promise<boolean> {
    const signal = AbortSignal.timeout(this.#isDisposed ? HASTY_REMOVAL_MS : REMOVAL_MS);
    try {
      await revokeLease(this.#needs.client(), lease, { signal, clusterId });
      return true;
    } catch (error) {
      // Two clusters can have the same ID.
      return isFailure(error) && error.code === 'LEASE_NOT_FOUND' && why.kind !== 'redirected';
    }
  }

  #mark(what: Happening): void {
    this.#needs.timeline.add({ at: Date.now() * 1000, node: CLUSTER, what, line: null });
  }

  #tell(change: Partial<Pick<WorkloadRun, 'phase' | 'figures'>>): void {
    const { run } = this.#state.value;
    if (run) this.#state.value = { run: { ...run, ...change } };
  }
}
