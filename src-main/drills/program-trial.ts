import type { DrillOrder, DrillRun } from '@shared/contract/drills';
import { type ClusterTuning, defaultTuning } from '@shared/contract/local';
import type { ProgramOrder, ProgramOutput, ProgramReport } from '@shared/contract/program-drills';
import { clusterFileIn } from '../base/files/cluster-file-path';
import { DisposableStore } from '../base/lifecycle';
import { LiveValue, pause } from '../base/live';
import { programEnvironment } from '../base/programs/program-environment';
import { userEnvironment } from '../base/programs/user-environment';
import type { Clients } from '../clients/clients';
import type { ClientObserver } from '../clients/observer';
import type { ClusterFiles } from '../cluster-files/cluster-files';
import type { Connections } from '../connections/connections';
import type { DrillCluster } from './drill-cluster';
import { timelineSvg } from './report/timeline-svg';
import { slugOf } from './slug';
import { type Trial, tuningOf } from './trial';
import { ProgramTraffic } from './program/program-traffic';
import { ShellProgram } from './program/shell-program';
import { mayChange, verdictOn } from './program/verdict';

export interface ProgramNeeds {
  readonly dataFolder: string;
  readonly clusterFiles: Pick<ClusterFiles, 'build'>;
  readonly clients: Pick<Clients, 'hold'>;
  readonly connections: Pick<Connections, 'shell'>;
}

const LOOK_EVERY_MS = 100;
/** A command may compile the program first. Milliseconds. */
const CONNECTS_WITHIN_MS = 10 * 60_000;
/** From its first connection to the first action, at least: time to set up watches and leases, and to show its pace. */
const SETTLE_MS = 2000;
/** gRPC waits longer after each refused connection, and a finding about a watch needs more than 10 s. Milliseconds. */
const RECOVERS_WITHIN_MS = 30_000;

/** Follows the user's program through a drill. Every client of the cluster but Quorate counts as the program. */
export class ProgramTrial implements Trial {
  /** Stays empty when a client runs the program. */
  readonly output = new LiveValue<ProgramOutput>({ text: '', isCut: false });
  readonly #order: DrillOrder;
  readonly #program: ProgramOrder;
  readonly #needs: ProgramNeeds;
  readonly #parts = new DisposableStore();
  readonly #cutShort = new AbortController();
  #following: { readonly observer: ClientObserver; readonly traffic: ProgramTraffic } | null = null;
  #exitStatus: number | null = null;
  #isInterrupted = false;

  constructor(order: DrillOrder, program: ProgramOrder, needs: ProgramNeeds) {
    this.#order = order;
    this.#program = program;
    this.#needs = needs;
  }

  get cutShort(): AbortSignal {
    return this.#cutShort.signal;
  }

  programEnded(status: number): void {
    this.#exitStatus = status;
    this.#cutShort.abort();
  }

  interrupt(): void {
    this.#isInterrupted = true;
    this.#cutShort.abort();
  }

  createCluster(signal: AbortSignal): Promise<string> {
    const { script, nodes, etcdPath } = this.#order;
    const program = this.#program;
    const source =
      program.kind === 'client'
        ? program.cluster
        : { path: clusterFileIn(program.folder), env: process.env, ...(etcdPath !== null && { etcdPath }) };
    const tuning = withoutDefaults(tuningOf(script));
    const order = { ...source, name: slugOf(script.title), drill: script.title, minNodes: nodes, tuning };
    return this.#needs.clusterFiles.build(order, signal);
  }

  async begin(subject: DrillCluster, tell: (phase: DrillRun['phase']) => void): Promise<void> {
    const { signal } = subject;
    const { observer, traffic } = this.#follow(subject);
    await observer.ready();
    await this.#startProgram(subject);
    tell({ kind: 'connecting' });
    const until = performance.now() + CONNECTS_WITHIN_MS;
    while (!traffic.hasConnected && !signal.aborted) {
      if (performance.now() > until) this.#cutShort.abort();
      await pause(LOOK_EVERY_MS, signal);
    }
    const [first] = this.#order.script.steps;
    await pause(SETTLE_MS - (first?.do.length === 0 ? Math.min(first.seconds * 1000, SETTLE_MS) : 0), signal);
    signal.throwIfAborted();
  }

  async judge(subject: DrillCluster, { steps }: DrillRun) {
    const { timeline, signal } = subject;
    const { observer, traffic } = this.#follow(subject);
    const stepsEndedAt = Date.now();
    const isAsPlanned = steps.every(({ notes }) =>
      notes.every((note) => note.kind !== 'expected' || note.isMet),
    );
    const look = async (): Promise<{ report: ProgramReport; isFinal: boolean }> => {
      await observer.flush();
      const [findings, exitStatus] = [[...observer.findings.list], this.#exitStatus];
      const { watches, leases, undecided: unsettled } = observer.findings.recovery();
      const ending = { hasEnded: exitStatus !== null, isInterrupted: this.#isInterrupted };
      const verdict = verdictOn({ ...ending, traffic, isAsPlanned, stepsEndedAt, findings, unsettled });
      const report = { verdict, exitStatus, ...traffic.calls, watches, leases, findings };
      return { report, isFinal: !mayChange(verdict, unsettled) };
    };
    const until = performance.now() + RECOVERS_WITHIN_MS;
    let seen = await look();
    while (!seen.isFinal && performance.now() < until && !signal.aborted) {
      await pause(LOOK_EVERY_MS, signal);
      seen = await look();
    }
    return {
      phase: { kind: 'judged', report: seen.report } as const,
      picture: timelineSvg(timeline, traffic.counts.bars),
    };
  }

  /** Also ends the program, if the engine runs it. */
  dispose(): Promise<void> {
    return this.#parts.dispose();
  }

  /** Begins at the first call. */
  #follow(subject: DrillCluster) {
    if (this.#following) return this.#following;
    const observer = this.#parts.add(this.#needs.clients.hold(subject.id)).value;
    // A node that is replaced takes its name along.
    const names = new Map<number, string>();
    const memberAt = (port: number) => {
      if (!names.has(port)) for (const node of subject.cluster.nodes) names.set(node.clientPort, node.name);
      return names.get(port) ?? String(port);
    };
    const traffic = new ProgramTraffic(subject.faults, memberAt);
    this.#parts.add(observer.onReport((report) => traffic.take(report)));
    return (this.#following = { observer, traffic });
  }

  async #startProgram({ id, clusters, signal }: DrillCluster): Promise<void> {
    if (this.#program.kind !== 'shell') return;
    const { command, folder } = this.#program;
    const environment = await programEnvironment(
      await this.#needs.connections.shell({ kind: 'local', cluster: id }, null),
      clusters.folderOf(id, null),
      userEnvironment(process.env, process.platform),
    );
    signal.throwIfAborted();
    const launch = { command, folder, environment, dataFolder: this.#needs.dataFolder };
    const program = this.#parts.add(new ShellProgram(launch, this.output));
    void program.ended.then((status) => this.programEnded(status));
  }
}

/** Where a drill asks for nothing special, the cluster file decides. */
function withoutDefaults(tuning: ClusterTuning): Partial<ClusterTuning> {
  return Object.fromEntries(
    Object.entries(tuning).filter(([name, value]) => value !== Reflect.get(defaultTuning, name)),
  );
}
