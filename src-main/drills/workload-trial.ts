import type { DrillOrder, DrillRun } from '@shared/contract/drills';
import { workloadLimits } from '@shared/contract/workload';
import { Failure } from '../base/failure';
import { pause } from '../base/live';
import type { PerConnection } from '../base/per-connection';
import type { LocalClusters } from '../local/local-clusters';
import type { Patterns } from '../patterns/patterns';
import type { Workloads } from '../workload/workloads';
import type { DrillCluster } from './drill-cluster';
import { reportOf } from './report/report';
import { timelineSvg } from './report/timeline-svg';
import { slugOf } from './slug';
import { type Trial, tuningOf } from './trial';

export interface WorkloadNeeds {
  readonly clusters: LocalClusters;
  readonly workloads: Pick<Workloads, 'get'>;
  readonly patterns: Pick<PerConnection<Patterns>, 'get'>;
}

const LOOK_EVERY_MS = 50;
/** How long the workload may take for its first operation. Milliseconds. */
const CONNECTS_WITHIN_MS = 60_000;

/** Puts a drill's cluster under load, and checks what etcd promises. */
export class WorkloadTrial implements Trial {
  readonly cutShort = new AbortController().signal;
  readonly #order: DrillOrder;
  readonly #needs: WorkloadNeeds;
  #started: { readonly workload: ReturnType<Workloads['get']>; readonly id: unknown } | null = null;

  constructor(order: DrillOrder, needs: WorkloadNeeds) {
    this.#order = order;
    this.#needs = needs;
  }

  /** The drill's workload, while it runs. The user can stop it and start another. */
  get #running() {
    const run = this.#started?.workload.state.value.run;
    return run?.id === this.#started?.id && run?.phase.kind === 'running'
      ? this.#started?.workload
      : undefined;
  }

  async createCluster(): Promise<string> {
    const { clusters } = this.#needs;
    const { script, nodes: size, etcdPath } = this.#order;
    const { name } = await clusters.suggest(size, slugOf(script.title));
    return clusters.create({ name, size, etcdPath, tuning: tuningOf(script), firstPort: null }, script.title);
  }

  async begin(subject: DrillCluster): Promise<void> {
    await this.#startPlaygrounds(subject);
    const workload = this.#needs.workloads.get({ kind: 'local', cluster: subject.id });
    await workload.start(
      { ...this.#order.script.workload, minutes: workloadLimits.minutes.max, endpoints: null },
      { isAudited: true },
    );
    this.#started = { workload, id: workload.state.value.run?.id };
    const until = performance.now() + CONNECTS_WITHIN_MS;
    while (this.#running && !workload.state.value.run?.figures?.acknowledged && !subject.signal.aborted) {
      if (performance.now() > until) throw new Failure('DRILL_NOT_READY', { name: subject.cluster.name });
      await pause(LOOK_EVERY_MS, subject.signal);
    }
  }

  async judge({ timeline }: DrillCluster, run: DrillRun) {
    // A workload that somebody stopped, or whose hour is over, has not seen all of the drill.
    const whole = this.#running;
    this.#started = null;
    await whole?.stop();
    const report = reportOf(run, whole?.state.value.run ?? null, timeline);
    return { phase: { kind: 'ended', report } as const, picture: timelineSvg(timeline) };
  }

  dispose(): void {
    void this.#running?.stop();
  }

  /** They run for as long as the cluster is there. */
  async #startPlaygrounds({ id, signal }: DrillCluster): Promise<void> {
    const patterns = this.#needs.patterns.get({ kind: 'local', cluster: id });
    for (const pattern of this.#order.script.playgrounds) await patterns.start(pattern);
    await Promise.all(patterns.value.running.map(({ pattern }) => patterns.playground(pattern).restore()));
    signal.throwIfAborted();
  }
}
