import { setMaxListeners } from 'node:events';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { DrillAction, DrillStep } from '@shared/contract/drill-script';
import {
  type DrillNote,
  type DrillOrder,
  type DrillRun,
  latestPage,
  type ReportFormat,
  throwawayCluster,
} from '@shared/contract/drills';
import type { Language } from '@shared/language';
import { withoutRemoved } from '@shared/contract/nodes';
import { workloadLimits } from '@shared/contract/workload';
import { errorText, Failure, isFailure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import { type Live, LiveValue, pause } from '../base/live';
import { language as hostLanguage, textsIn } from '../base/texts';
import type { Log } from '../base/log';
import type { PerConnection } from '../base/per-connection';
import type { Connections } from '../connections/connections';
import type { LocalClusters } from '../local/local-clusters';
import type { Patterns } from '../patterns/patterns';
import type { Timelines } from '../timeline/timelines';
import type { Workloads } from '../workload/workloads';
import { perform } from './actions';
import { drillDictionary } from './dictionary';
import { reportOf } from './report/report';
import { reportText, type Seen } from './report/report-text';
import { timelineSvg } from './report/timeline-svg';
import { slugOf } from './slug';
import { DrillCluster } from './drill-cluster';

export interface DrillNeeds {
  readonly clusters: LocalClusters;
  readonly connections: Pick<Connections, 'client'>;
  readonly timelines: Pick<Timelines, 'of'>;
  readonly workloads: Pick<Workloads, 'get'>;
  readonly patterns: Pick<PerConnection<Patterns>, 'get'>;
  readonly log: Log;
}

/** The check must read the keys, whatever the last step left. */
const RESTORE: readonly DrillAction[] = [{ heal: 'all' }, { resume: 'all' }, { start: 'all' }];
const LOOK_EVERY_MS = 50;
/** How long the workload may take for its first operation. Milliseconds. */
const CONNECTS_WITHIN_MS = 60_000;

/** One run of a drill: makes a cluster, puts it under load, takes the steps, and checks what etcd promises. */
export class Drill implements Disposable {
  /** Resolves when it has ended, failed or was disposed of. Never rejects. */
  readonly ended: Promise<void>;
  readonly #order: DrillOrder;
  readonly #needs: DrillNeeds;
  readonly #state: LiveValue<DrillRun>;
  readonly #abort = new AbortController();
  #goOn = (): void => undefined;
  #seen: Seen = { picture: () => '', stories: [], changedTo: null };

  constructor(order: DrillOrder, needs: DrillNeeds) {
    this.#order = order;
    this.#needs = needs;
    // Each call that is under way listens.
    setMaxListeners(0, this.#abort.signal);
    this.#state = new LiveValue<DrillRun>({
      title: order.script.title,
      nodes: order.nodes,
      startedAt: new Date().toISOString(),
      cluster: null,
      steps: order.script.steps.map(({ title, say }) => ({ title, say, notes: [] })),
      step: 0,
      page: 0,
      awaits: null,
      phase: { kind: 'preparing' },
    });
    this.ended = this.#run().catch((error: unknown) => {
      if (this.#abort.signal.aborted) return;
      if (!isFailure(error)) needs.log.error('a drill failed', { reason: errorText(error) });
      this.#tell({ phase: { kind: 'failed', failure: isFailure(error) ? error.value : null } });
    });
  }

  get state(): Live<DrillRun> {
    return this.#state;
  }

  /** Goes on after that step. Two windows that ask at once take one step. */
  next(after: number): void {
    if (after === this.#state.value.step) this.#goOn();
  }

  /** See `drills.turnPage` in the contract. */
  turnPage(by: -1 | 1): void {
    const run = this.#state.value;
    this.#tell({ page: Math.max(0, Math.min(run.page + by, latestPage(run))) });
  }

  /** Null until it has ended. */
  async report(format: ReportFormat, language: Language = hostLanguage): Promise<string | null> {
    const said = {
      language,
      words: (await textsIn(language)).drill,
      dictionary: await drillDictionary(language),
    };
    const run = this.#state.value;
    return run.phase.kind === 'ended' ? reportText(format, run, run.phase.report, this.#seen, said) : null;
  }

  /** Ends it, and deletes its `throwawayCluster`. Throws as deleting a cluster does. */
  async close(): Promise<void> {
    this.dispose();
    await this.ended;
    await this.#throwAway();
  }

  /** As `close`, for an app that quits: waits for no check. */
  async quit(): Promise<void> {
    this.dispose();
    if (this.#state.value.phase.kind !== 'checking') await this.ended;
    // Closing saves each record, which would bring a deleted folder back.
    await this.#needs.clusters.close();
    await this.#throwAway();
  }

  async #throwAway(): Promise<void> {
    const { clusters } = this.#needs;
    const own = throwawayCluster(this.#state.value, clusters.state.value.clusters);
    if (own) await clusters.remove(own.id, own.name);
  }

  /** Takes no further step. Its cluster stays. */
  dispose(): void {
    this.#abort.abort();
    this.#goOn();
  }

  async #run(): Promise<void> {
    const { signal } = this.#abort;
    const subject = await this.#prepare();
    await this.#startPlaygrounds(subject);
    const workload = this.#needs.workloads.get({ kind: 'local', cluster: subject.id });
    await workload.start(
      { ...this.#order.script.workload, minutes: workloadLimits.minutes.max, endpoints: null },
      { isAudited: true },
    );
    // The user can stop this workload and start another.
    const id = workload.state.value.run?.id;
    const isRunning = () => {
      const { run } = workload.state.value;
      return run?.id === id && run?.phase.kind === 'running';
    };
    const isConnecting = () => isRunning() && !workload.state.value.run?.figures?.acknowledged;
    try {
      const until = performance.now() + CONNECTS_WITHIN_MS;
      while (isConnecting() && !signal.aborted) {
        if (performance.now() > until) throw new Failure('DRILL_NOT_READY', { name: subject.cluster.name });
        await pause(LOOK_EVERY_MS, signal);
      }
      for (const [index, step] of this.#order.script.steps.entries())
        if (!(await this.#take(index, step, subject))) break;
      this.#tell({ phase: { kind: 'checking' } });
      await subject.endFailingDisks();
      await this.#perform(RESTORE, subject);
      const isBack = await subject.recovers();
      if (!isBack) this.#note({ kind: 'expected', what: 'healthy', isMet: false });
    } catch (error) {
      if (isRunning()) void workload.stop();
      throw error;
    }
    // A workload that somebody stopped, or whose hour is over, has not seen all of the drill.
    const isWhole = isRunning();
    if (isWhole) await workload.stop();
    const { timeline } = subject;
    const stories = timeline.stories.map((story) => timeline.withClients(story));
    this.#seen = { ...this.#seen, stories, picture: timelineSvg(timeline) };
    const report = reportOf(this.#state.value, isWhole ? workload.state.value.run : null, timeline);
    this.#tell({ phase: { kind: 'ended', report } });
  }

  async #prepare(): Promise<DrillCluster> {
    const { clusters, connections, timelines } = this.#needs;
    const { script, nodes: size, etcdPath } = this.#order;
    const { preVote, ...asked } = script.cluster;
    const tuning = {
      ...asked,
      autoCompaction: null,
      extraFlags: preVote === undefined ? [] : [`--pre-vote=${String(preVote)}`],
    };
    const { name } = await clusters.suggest(size, slugOf(script.title));
    const id = await clusters.create({ name, size, etcdPath, tuning, firstPort: null }, script.title);
    const connection: ConnectionRef = { kind: 'local', cluster: id };
    const subject = new DrillCluster(
      id,
      clusters,
      connections.client(connection),
      timelines.of(connection),
      this.#abort.signal,
    );
    this.#tell({ cluster: { id, name, etcd: subject.cluster.version } });
    if (!(await subject.expect('healthy'))) throw new Failure('DRILL_NOT_READY', { name });
    return subject;
  }

  /** They run for as long as the cluster is there. */
  async #startPlaygrounds({ id, signal }: DrillCluster): Promise<void> {
    const patterns = this.#needs.patterns.get({ kind: 'local', cluster: id });
    for (const pattern of this.#order.script.playgrounds) await patterns.start(pattern);
    await Promise.all(patterns.value.running.map(({ pattern }) => patterns.playground(pattern).restore()));
    signal.throwIfAborted();
  }

  /** Whether all went as expected. */
  async #take(
    index: number,
    { do: actions, repeat, seconds }: DrillStep,
    subject: DrillCluster,
  ): Promise<boolean> {
    this.#tell({ step: index, phase: { kind: 'acting' } });
    const times = repeat === 'per-follower' ? this.#order.nodes - 1 : repeat;
    for (let time = 0; time < times; time++) if (!(await this.#perform(actions, subject))) return false;
    subject.signal.throwIfAborted();
    await this.#wait(seconds, subject);
    subject.signal.throwIfAborted();
    return true;
  }

  /** The pause after a step. NOT_FOUND when the cluster is deleted meanwhile. */
  async #wait(seconds: number, { id, signal, cluster: { name } }: DrillCluster): Promise<void> {
    const { state } = this.#needs.clusters;
    const isDeleted = () => !state.value.clusters.some((each) => each.id === id);
    const watching = state.onChange(() => {
      if (isDeleted()) this.#goOn();
    });
    await new Promise<void>((resolve) => {
      this.#goOn = resolve;
      if (!this.#order.isStepwise) void pause(seconds * 1000, signal).then(resolve);
      this.#tell({ phase: { kind: 'waiting' } });
    });
    await watching.dispose();
    if (isDeleted()) throw new Failure('NOT_FOUND', { what: 'cluster', name });
  }

  async #perform(actions: readonly DrillAction[], subject: DrillCluster): Promise<boolean> {
    for (const action of actions) {
      subject.signal.throwIfAborted();
      this.#noteChange(subject);
      this.#tell({ awaits: action.expect ?? null });
      for await (const note of perform(action, subject)) {
        this.#note(note);
        if (note.kind === 'expected' && !note.isMet) return false;
      }
    }
    return true;
  }

  /** The user can add or remove nodes between two steps, or change their etcd. */
  #noteChange({ cluster }: DrillCluster): void {
    const now = { nodes: withoutRemoved(cluster.nodes).length, etcd: cluster.version };
    if (now.nodes !== this.#order.nodes || now.etcd !== this.#state.value.cluster?.etcd)
      this.#seen = { ...this.#seen, changedTo: now };
  }

  #note(note: DrillNote): void {
    const { steps, step } = this.#state.value;
    this.#tell({
      awaits: null,
      steps: steps.map((each, index) => (index === step ? { ...each, notes: [...each.notes, note] } : each)),
    });
  }

  #tell(change: Partial<DrillRun>): void {
    const run = { ...this.#state.value, ...change };
    const hasGoneOn = latestPage(run) !== latestPage(this.#state.value);
    this.#state.value = hasGoneOn ? { ...run, page: latestPage(run) } : run;
  }
}
