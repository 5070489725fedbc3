import { join } from 'node:path';
import { type ClusterNode, isServing, type NodeState } from '@shared/contract/nodes';
import { Failure } from '../../base/failure';
import { EtcdChannel, type EtcdChannelOptions } from '../../etcd/client/channel';
import { makeNodeFolder } from '../data/folders';
import { pause } from '../../base/live';
import { DataPresence, isDeleted } from './data-presence';
import { type Health, nextHealth, type Seen } from './health';
import type { OpenLog } from './log-file';
import { closeLog, openLog } from './log-file';
import { fateOf, type Intent, saysRemoved, troubleOfEnd } from './node-fate';
import { type NodeProtection, UNPROTECTED } from './node-protection';
import { NodeNotes } from './node-notes';
import { endProcess } from '../process/end-process';
import type { ProcessEnd } from '../process/node-process';
import { NodeProcess } from '../process/node-process';
import { isProtected, listeningOf } from '../process/listening';
import { clientUrl, type Listening } from '../process/plan';
import { spawnFailure } from '../process/spawn-failure';
import type { NodeIdentity, ProcessEntry } from '../process/process-entry';
import type { ProcessTable } from '../process/process-table';
import type { NodeRecord } from '../record/record';
import type { Reason } from './trouble';

/** The settings for a node's start, which may differ each time. */
export interface Launch {
  readonly identity: NodeIdentity;
  readonly version: string;
  readonly listening: Listening;
  readonly arguments: readonly string[];
  readonly environment: NodeJS.ProcessEnv;
}

export interface NodeEvents {
  /** Its state changed. */
  readonly changed: () => void;
  /** Its record changed, but nothing that is shown. */
  readonly recordChanged: () => void;
  /** Its process ended; its record must be saved. */
  readonly ended: () => void;
}

/** SIGKILL follows SIGTERM after this time. Without open calls, etcd ends in well under a second. */
const STOP_GRACE_MS = 4000;
/** A node of a new cluster serves only after an election, which takes up to two timeouts. */
const START_MS = 5000;

/** One node of a local cluster: its process, if any, and its true state. */
export class LocalNode {
  readonly name: string;
  readonly folder: string;
  readonly dataFolder: string;
  readonly logFile: string;
  readonly notes: NodeNotes;
  readonly protection: NodeProtection;
  readonly #table: ProcessTable;
  readonly #events: NodeEvents;
  readonly #electionMs: () => number;
  #process: NodeProcess | null = null;
  #listening: Listening | null = null;
  #health: Health = { kind: 'starting', since: '', reason: null, failure: null };
  /** By the monotonic clock, which nobody sets back. Milliseconds. */
  #startUntil = 0;
  #data = new DataPresence('');
  #stoppingSince: string | null = null;
  #intent: Intent = { kind: 'none' };

  constructor(
    record: NodeRecord,
    of: { clusterFolder: string; electionMs: () => number; table: ProcessTable; events: NodeEvents },
    protection = UNPROTECTED,
  ) {
    this.protection = protection;
    this.name = record.name;
    this.folder = join(of.clusterFolder, record.name);
    this.dataFolder = join(this.folder, 'data');
    this.logFile = join(this.folder, 'etcd.log');
    this.#electionMs = of.electionMs;
    this.#table = of.table;
    this.#events = of.events;
    const { folder, dataFolder, logFile } = this;
    this.notes = new NodeNotes(record, { folder, dataFolder, logFile, ...of.events });
  }

  /** The record as saved to disk. */
  get record(): NodeRecord {
    return this.notes.record;
  }

  get clientUrl(): string {
    return clientUrl(this.record, this.protection.security);
  }

  /** Whether calls to it have a user, by password or by certificate. */
  get hasUser(): boolean {
    const { tokens, security } = this.protection.credentials;
    return (tokens.user ?? security.certificateUser) !== null;
  }

  /** A channel to its member, with the cluster's certificates and user. The caller disposes of it. */
  openChannel(options: Pick<EtcdChannelOptions, 'deadlineMs'> = {}): EtcdChannel {
    const { tokens, security } = this.protection.credentials;
    return new EtcdChannel(this.clientUrl, { ...options, tokens, security });
  }

  /** Whether it has a process, paused or not. */
  get lives(): boolean {
    return this.#process !== null;
  }

  /** Whether its member answers and knows a leader. An alarm, such as that of a full database, does not keep it from that. */
  get serves(): boolean {
    return isServing(this.#state());
  }

  /** Whether it serves, and will still do so after the next write. */
  get isSound(): boolean {
    return this.serves && !this.record.diskFails;
  }

  /** Whether it is no longer a member; see the record. */
  get isRemoved(): boolean {
    return this.record.isRemoved === true && !this.serves;
  }

  /** Whether it is still joining, and may not have all the data yet. */
  get awaitsData(): boolean {
    const { joins, awaitsData, hasData } = this.record;
    return joins !== undefined && (awaitsData ?? !hasData);
  }

  /** Where its process listens; null without one. */
  get listening(): Listening | null {
    return this.#listening;
  }

  /** Whether its process is from an earlier release, and listens at ports that the relay should hold. */
  get isUnprotected(): boolean {
    return this.#listening !== null && !isProtected(this.#listening);
  }

  get process(): NodeProcess | null {
    return this.#process;
  }

  /** `isAside`: whether a recovery has moved the data of the nodes aside. */
  snapshot(busy: boolean, isAside = false): ClusterNode {
    const { clientPort, peerPort, hasData, restarting } = this.record;
    const now = this.#state();
    const state: NodeState =
      now.kind === 'stopped' && restarting && !busy ? { ...now, wasRestarting: true } : now;
    const isAtRest = !('pid' in state) && !busy && !isAside;
    const isDataGone = isAtRest && hasData && isDeleted(this.dataFolder);
    return {
      name: this.name,
      clientPort,
      peerPort,
      clientUrl: this.clientUrl,
      folder: this.folder,
      logFile: this.logFile,
      state: isDataGone ? { ...state, isDataGone } : state,
      ...(this.isUnprotected && { isUnprotected: true }),
      joins: this.record.joins ?? null,
      ...(this.awaitsData && { awaitsData: true }),
      ...(this.record.movedFrom !== undefined && { movedFrom: this.record.movedFrom }),
      isLearner: this.record.isLearner ?? false,
      isRemoved: this.isRemoved && !busy && !isAside,
      ...(this.lives && this.record.diskFails && { diskFails: true }),
      copiedAt: this.record.copiedAt ?? null,
      busy,
    };
  }

  /** Opens the log for a new run. First step of a start, before the record is written. Throws as `openLog` does. */
  prepare(): OpenLog {
    makeNodeFolder(this.folder);
    const log = openLog(this.logFile);
    this.notes.change({
      fate: { kind: 'running' },
      logOffset: log.offset,
      runs: undefined,
      restarting: undefined,
      pausedSince: undefined,
      diskFails: undefined,
      opened: undefined,
    });
    return log;
  }

  /**
   * Starts the process, the second step of a start. The process exists when this returns, not only when the
   * promise resolves, so that several nodes start together. Throws ETCD_GONE or ETCD_UNUSABLE when no process
   * could be started.
   */
  async launch(launch: Launch, log: OpenLog): Promise<void> {
    try {
      const plan = { ...launch, folder: this.folder, logDescriptor: log.descriptor };
      const started = NodeProcess.spawn(plan, this.#table);
      if (!(started instanceof NodeProcess))
        throw spawnFailure(await started, launch.identity.path, launch.version);
      this.#begin(started, launch.listening);
    } finally {
      closeLog(log);
    }
  }

  /**
   * Adopts a process of this node that an earlier app started. Ends it if that app was stopping it, and resumes it if that app
   * had paused it for a copy.
   */
  adopt(entry: ProcessEntry, identity: NodeIdentity): void {
    const { fate, pausedSince } = this.record;
    const wasStopping = this.isStopping;
    this.notes.change({ fate: { kind: 'running' } });
    const process = NodeProcess.adopt(entry, identity, this.#table, pausedSince);
    this.#begin(process, listeningOf(entry.command));
    // One that does not end is shown as living.
    if (wasStopping) void this.stop().catch(() => undefined);
    else if (fate.kind === 'running' && fate.copying) void this.setPaused(false).catch(() => undefined);
  }

  /** The record says that it was running, but it has no process now. */
  missed(): void {
    const intent = { kind: this.isStopping ? 'stop' : 'none' } as const;
    this.notes.noteFate(fateOf(intent, { kind: 'missed' }, new Date().toISOString(), this.notes.run));
    this.#events.changed();
  }

  /** Whether its record says that it is being stopped. */
  get isStopping(): boolean {
    const { fate } = this.record;
    return fate.kind === 'running' && fate.stopping === true;
  }

  /** If it ended with one of these troubles, it counts as stopped, because the cause may be gone. */
  forgetTrouble(...troubles: readonly Reason['trouble'][]): void {
    const { ended } = this.notes;
    if (this.lives || !troubles.some((each) => each === troubleOfEnd(ended))) return;
    this.notes.noteFate({ kind: 'stopped' });
    this.notes.tell();
  }

  /** It could not be started. */
  fail(failure: Failure): void {
    if (this.#process) return;
    this.notes.noteStopped({ kind: 'failed', at: new Date().toISOString(), failure: failure.value });
    this.#events.changed();
  }

  /** Updates the health from the member's current answer and its log. */
  observe(seen: Pick<Seen, 'row' | 'lacksLeader' | 'shutOut'>): void {
    if (!this.#process) return;
    const health = nextHealth(this.#health, {
      ...seen,
      dataGone: this.#data.seemsGone(this.#health.kind === 'up'),
      now: new Date(),
      mayStart: performance.now() < this.#startUntil,
    });
    if (health.kind === 'up') this.#data.noteServing();
    this.#noteOpened(this.#process.pid);
    if (health === this.#health) return;
    this.#health = health;
    if (this.serves) this.notes.noteRemoved(false);
    if (this.serves && this.record.awaitsData) this.notes.tell({ awaitsData: undefined });
    if (this.serves && this.notes.noteData()) this.#events.recordChanged();
    this.#events.changed();
  }

  /** The next app must notice when the files of this process were replaced meanwhile. */
  #noteOpened(pid: number): void {
    const [{ inodes }, { opened }] = [this.#data, this.record];
    if (!inodes?.log || (opened?.pid === pid && opened.log?.name === inodes.log.name)) return;
    this.notes.save({ opened: { ...inodes, pid } });
  }

  /** Updates the state from a look at the process table. */
  seen(process: NodeProcess, entry: ProcessEntry | undefined): void {
    this.#noteLook(process, process.seen(entry));
  }

  /** Records what the next app needs: when the process was paused, and which program it runs if the binary is a script. */
  #noteLook(process: NodeProcess, isNews: boolean): void {
    if (process !== this.#process) return;
    const [runs, pausedSince] = [process.runs ?? undefined, process.pausedSince ?? undefined];
    if (runs !== this.record.runs || pausedSince !== this.record.pausedSince) {
      this.notes.save({ runs, pausedSince });
    }
    if (isNews) this.#events.changed();
  }

  /** Looks at the process now. */
  async look(): Promise<void> {
    const process = this.#process;
    if (process) this.#noteLook(process, await process.look());
  }

  /**
   * Sends SIGTERM, and SIGKILL after 4 s plus `extraMs`; resolves when the process has ended. Does nothing without a process.
   * Throws NODE_NOT_ENDED when the process survives, and then shows it as it is.
   */
  async stop(extraMs = 0): Promise<void> {
    this.noteStopping(true);
    try {
      await this.#end({ kind: 'stop' }, STOP_GRACE_MS + extraMs);
    } catch (error) {
      this.noteStopping(false);
      throw error;
    }
  }

  /** Tells the next app, in case this one is killed meanwhile. */
  noteStopping(stopping: boolean): void {
    if (!this.#process || this.isStopping === stopping) return;
    this.notes.save({ fate: { kind: 'running', ...(stopping && { stopping }) } });
  }

  /** Notes that it is paused only for a copy, so that the next app resumes it if this one is killed meanwhile. */
  noteCopying(copying: boolean): void {
    if (!this.#process || this.isStopping) return;
    this.notes.save({ fate: { kind: 'running', ...(copying && { copying }) } });
  }

  /** Sends SIGKILL; resolves when the process has ended. Throws NODE_NOT_ENDED. */
  async kill(at = new Date().toISOString()): Promise<void> {
    await this.#end({ kind: 'kill', at }, 0);
  }

  /** Ends a process that will never serve, and shows it as exited for that reason. */
  async giveUp(reason: Reason): Promise<void> {
    await this.#end({ kind: 'give-up', reason }, 0);
  }

  /** Sends SIGSTOP or SIGCONT; resolves when the system shows the change, or after a second. */
  async setPaused(paused: boolean): Promise<void> {
    const process = this.#process;
    if (!(await process?.signal(paused ? 'SIGSTOP' : 'SIGCONT'))) {
      throw new Failure('NODE_NOT_RUNNING', { node: this.name });
    }
    const deadline = performance.now() + 1000;
    do {
      await this.look();
      if ((this.#process?.pausedSince !== null) === paused) return;
      await pause(5);
    } while (this.#process === process && performance.now() < deadline);
  }

  /**
   * Makes its disk refuse all writes until its process ends, which is at the first one. Linux only. Throws NODE_NOT_RUNNING and
   * DISK_FAULT_IMPOSSIBLE.
   */
  async failDisk(): Promise<void> {
    const { diskFails } = this.record;
    // It may end before the command returns.
    this.notes.tell({ diskFails: true });
    try {
      if (!(await this.#process?.refuseWrites())) throw new Failure('NODE_NOT_RUNNING', { node: this.name });
    } catch (error) {
      this.notes.tell({ diskFails });
      throw error;
    }
  }

  async #end(intent: Intent, graceMs: number): Promise<void> {
    const process = this.#process;
    if (!process) return;
    // A stop does not override a kill under way.
    if (this.#intent.kind !== 'kill') this.#intent = intent;
    this.#stoppingSince ??= new Date().toISOString();
    this.#events.changed();
    try {
      if (!(await endProcess(process, graceMs)))
        throw new Failure('NODE_NOT_ENDED', { node: this.name, pid: process.pid });
    } catch (error) {
      this.#stoppingSince = null;
      this.#events.changed();
      throw error;
    }
  }

  #begin(process: NodeProcess, listening: Listening): void {
    this.#listening = listening;
    this.#process = process;
    this.#intent = { kind: 'none' };
    this.#stoppingSince = null;
    this.#health = { kind: 'starting', since: process.startedAt, reason: null, failure: null };
    this.#startUntil = performance.now() + START_MS + 2 * this.#electionMs();
    const { opened } = this.record;
    this.#data = new DataPresence(this.dataFolder, opened?.pid === process.pid ? opened : null);
    void process.ended.then((end) => this.#processEnded(process, end));
    this.#events.changed();
  }

  #processEnded(process: NodeProcess, end: ProcessEnd): void {
    if (this.#process !== process) return;
    this.#process = null;
    this.#listening = null;
    this.#stoppingSince = null;
    const intent: Intent =
      this.#intent.kind === 'none' && this.record.diskFails ? { kind: 'fail-disk' } : this.#intent;
    const fate = fateOf(intent, end, new Date().toISOString(), this.notes.run);
    this.notes.noteFate(fate);
    this.#events.ended();
    if (saysRemoved(fate)) this.notes.noteRemoved(true);
    this.#events.changed();
  }

  #state(): NodeState {
    const process = this.#process;
    if (!process) return this.notes.ended;
    const { pid } = process;
    if (this.#stoppingSince !== null) return { kind: 'stopping', pid, since: this.#stoppingSince };
    const { kind, since, reason, failure } = this.#health;
    const isLosingData = reason?.trouble === 'data-gone';
    if (process.pausedSince !== null)
      return { kind: 'paused', pid, since: process.pausedSince, ...(isLosingData && { isLosingData }) };
    if (kind === 'unhealthy' && reason) return { kind, pid, since, reason, failure };
    return { kind: kind === 'up' ? 'up' : 'starting', pid, since: process.startedAt };
  }
}
