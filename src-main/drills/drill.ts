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
import { errorText, Failure, isFailure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import { type Live, LiveValue, pause } from '../base/live';
import { language as hostLanguage, textsIn } from '../base/texts';
import type { Log } from '../base/log';
import type { Connections } from '../connections/connections';
import type { Timelines } from '../timeline/timelines';
import { perform } from './actions';
import { drillDictionary } from './dictionary';
import { DrillCluster } from './drill-cluster';
import { type ProgramNeeds, ProgramTrial } from './program-trial';
import { reportText, type Seen } from './report/report-text';
import type { Trial } from './trial';
import { type WorkloadNeeds, WorkloadTrial } from './workload-trial';

export interface DrillNeeds extends WorkloadNeeds, ProgramNeeds {
  readonly connections: Pick<Connections, 'client' | 'shell'>;
  readonly timelines: Pick<Timelines, 'of'>;
  readonly log: Log;
}

/** The check must read the keys, whatever the last step left. */
const RESTORE: readonly DrillAction[] = [{ heal: 'all' }, { resume: 'all' }, { start: 'all' }];

/** One run of a drill: makes a cluster, begins its trial, takes the steps, and has the trial judged. */
export class Drill implements Disposable {
  /** Resolves when it has ended, failed or was disposed of. Never rejects. */
  readonly ended: Promise<void>;
  /** Null when the drill runs Quorate's own workload. */
  readonly program: ProgramTrial | null;
  readonly #trial: Trial;
  readonly #order: DrillOrder;
  readonly #needs: DrillNeeds;
  readonly #state: LiveValue<DrillRun>;
  readonly #abort = new AbortController();
  #goOn = (): void => undefined;
  #seen: Seen = { picture: () => '', stories: [], changedTo: null, seconds: 0 };

  constructor(order: DrillOrder, needs: DrillNeeds) {
    this.#order = order;
    this.#needs = needs;
    const { program } = order;
    this.program = program ? new ProgramTrial(order, program, needs) : null;
    this.#trial = this.program ?? new WorkloadTrial(order, needs);
    this.#state = new LiveValue<DrillRun>({
      title: order.script.title,
      nodes: order.nodes,
      startedAt: new Date().toISOString(),
      ...(program && { program: { command: program.kind === 'shell' ? program.command : null } }),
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
    return reportText(format, this.#state.value, this.#seen, said);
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
    if (this.program || this.#state.value.phase.kind !== 'checking') await this.ended;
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
    const trial = this.#trial;
    try {
      const subject = await this.#prepare();
      await this.#takeSteps(subject).catch((error: unknown) => {
        if (!trial.cutShort.aborted || this.#abort.signal.aborted) throw error;
      });
      this.#tell({ awaits: null });
      const { phase, picture } = await trial.judge(subject, this.#state.value);
      const { timeline } = subject;
      const stories = timeline.stories.map((story) => timeline.withClients(story));
      const seconds = (Date.now() - Date.parse(this.#state.value.startedAt)) / 1000;
      this.#seen = { ...this.#seen, stories, picture, seconds };
      this.#tell({ phase });
    } finally {
      await trial.dispose();
    }
  }

  async #prepare(): Promise<DrillCluster> {
    const { clusters, connections, timelines } = this.#needs;
    const id = await this.#trial.createCluster(this.#abort.signal);
    const connection: ConnectionRef = { kind: 'local', cluster: id };
    const signal = AbortSignal.any([this.#abort.signal, this.#trial.cutShort]);
    // Each call that is under way listens.
    setMaxListeners(0, signal);
    const subject = new DrillCluster(
      id,
      clusters,
      connections.client(connection),
      timelines.of(connection),
      signal,
    );
    const { name, version, nodes } = subject.cluster;
    this.#tell({ nodes: nodes.length, cluster: { id, name, etcd: version } });
    if (!(await subject.expect('healthy'))) throw new Failure('DRILL_NOT_READY', { name });
    return subject;
  }

  /** Leaves the cluster whole, whatever the last step did. */
  async #takeSteps(subject: DrillCluster): Promise<void> {
    await this.#trial.begin(subject, (phase) => this.#tell({ phase }));
    for (const [index, step] of this.#order.script.steps.entries())
      if (!(await this.#take(index, step, subject))) break;
    this.#tell({ phase: { kind: 'checking' } });
    await subject.endFailingDisks();
    await this.#perform(RESTORE, subject);
    if (!(await subject.recovers())) this.#note({ kind: 'expected', what: 'healthy', isMet: false });
  }

  /** Whether all went as expected. */
  async #take(
    index: number,
    { do: actions, repeat, seconds }: DrillStep,
    subject: DrillCluster,
  ): Promise<boolean> {
    this.#tell({ step: index, phase: { kind: 'acting' } });
    const times = repeat === 'per-follower' ? this.#state.value.nodes - 1 : repeat;
    for (let time = 0; time < times; time++) if (!(await this.#perform(actions, subject))) return false;
    subject.signal.throwIfAborted();
    // Once the cluster is whole again, the wait for the program's recovery takes the place of the pause.
    const isDone =
      this.program && index === this.#order.script.steps.length - 1 && actions.at(-1)?.expect === 'healthy';
    if (!isDone) await this.#wait(seconds, subject);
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
    if (now.nodes !== this.#state.value.nodes || now.etcd !== this.#state.value.cluster?.etcd)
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
