import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type ClusterNode, isServing, type NodeState } from '@shared/contract/nodes';
import { errorText, Failure, systemErrorCode } from '../../base/failure';
import { PRIVATE_FOLDER } from '../../base/private';
import { refuseGoneCluster } from '../data/folders';
import { pause } from '../../base/live';
import { fileFailure } from '../../base/files/file-failure';
import { refuseForeign } from '../../base/files/own-folder';
import { missingData } from '../data/missing-data';
import { openingOf } from './opening';
import { DataPresence, isDeleted } from './data-presence';
import { type Health, nextHealth, type Seen } from './health';
import type { OpenLog } from './log-file';
import { closeLog, openLog } from './log-file';
import type { Ended, Intent } from './node-fate';
import { endedAs, fateOf, lackedPort, saysRemoved } from './node-fate';
import { endProcess } from '../process/end-process';
import type { ProcessEnd } from '../process/node-process';
import { NodeProcess } from '../process/node-process';
import { clientUrl } from '../process/plan';
import type { NodeIdentity, ProcessEntry } from '../process/process-entry';
import type { ProcessTable } from '../process/process-table';
import type { ListensAt, NodeFate, NodeRecord } from '../record/record';
import type { Reason } from './trouble';

/** The settings for a node's start, which may differ each time. */
export interface Launch {
  readonly identity: NodeIdentity;
  readonly version: string;
  readonly arguments: readonly string[];
  readonly environment: NodeJS.ProcessEnv;
}

export interface NodeEvents {
  /** Its state changed. */
  changed(): void;
  /** Its record changed, but nothing that is shown. */
  recordChanged(): void;
  /** Its process ended; `fate` must be saved. */
  ended(fate: NodeFate): void;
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
  readonly #table: ProcessTable;
  readonly #events: NodeEvents;
  readonly #electionMs: () => number;
  #record: NodeRecord;
  #process: NodeProcess | null = null;
  #health: Health = { kind: 'starting', since: '', reason: null, failure: null };
  /** By the monotonic clock, which nobody sets back. Milliseconds. */
  #startUntil = 0;
  #data = new DataPresence('');
  #stoppingSince: string | null = null;
  #intent: Intent = { kind: 'none' };
  #ended: Ended;

  constructor(
    record: NodeRecord,
    of: { clusterFolder: string; electionMs: () => number; table: ProcessTable; events: NodeEvents },
  ) {
    this.name = record.name;
    this.folder = join(of.clusterFolder, record.name);
    this.dataFolder = join(this.folder, 'data');
    this.logFile = join(this.folder, 'etcd.log');
    this.#record = record;
    this.#electionMs = of.electionMs;
    this.#table = of.table;
    this.#events = of.events;
    this.#ended = endedAs(record.fate, this.#run());
    this.#noteData();
  }

  /** The record as saved to disk. */
  get record(): NodeRecord {
    return this.#record;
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
    return this.serves && !this.#record.diskFails;
  }

  /** Whether it is no longer a member; see the record. */
  get isRemoved(): boolean {
    return this.#record.isRemoved === true && !this.serves;
  }

  /** Whether it is still joining, and may not have all the data yet. */
  get awaitsData(): boolean {
    const { joins, awaitsData, hasData } = this.#record;
    return joins !== undefined && (awaitsData ?? !hasData);
  }

  /** Whether it runs with links that go through the app. */
  get isLinked(): boolean {
    return this.lives && this.#record.listensAt !== undefined;
  }

  get process(): NodeProcess | null {
    return this.#process;
  }

  /** `isAside`: whether a recovery has moved the data of the nodes aside. */
  snapshot(busy: boolean, isAside = false): ClusterNode {
    const { clientPort, peerPort, hasData } = this.#record;
    const state = this.#state();
    const isAtRest = !('pid' in state) && !busy && !isAside;
    const isDataGone = isAtRest && hasData && isDeleted(this.dataFolder);
    return {
      name: this.name,
      clientPort,
      peerPort,
      clientUrl: clientUrl(this.#record),
      folder: this.folder,
      logFile: this.logFile,
      state: isDataGone ? { ...state, isDataGone } : state,
      openToPages: this.#process && openingOf(this.#process, this.#record),
      isLinked: this.isLinked,
      joins: this.#record.joins ?? null,
      ...(this.awaitsData && { awaitsData: true }),
      ...(this.#record.movedFrom !== undefined && { movedFrom: this.#record.movedFrom }),
      isLearner: this.#record.isLearner ?? false,
      isRemoved: this.isRemoved && !busy && !isAside,
      ...(this.lives && this.#record.diskFails && { diskFails: true }),
      copiedAt: this.#record.copiedAt ?? null,
      busy,
    };
  }

  /**
   * Opens the log for a new run. First step of a start, before the record is written. `listensAt`: see the record; null for
   * its peer port. Throws as `openLog` does.
   */
  prepare(listensAt: ListensAt | null): OpenLog {
    try {
      refuseForeign(this.folder);
      refuseGoneCluster(dirname(this.folder));
      mkdirSync(this.folder, { recursive: true, mode: PRIVATE_FOLDER });
    } catch (error) {
      throw fileFailure(error, this.folder, 'create');
    }
    const log = openLog(this.logFile);
    this.#record = {
      ...this.#record,
      fate: { kind: 'running' },
      logOffset: log.offset,
      listensAt: listensAt ?? undefined,
      hasPeerTls: typeof listensAt === 'number' || undefined,
      runs: undefined,
      pausedSince: undefined,
      diskFails: undefined,
      opened: undefined,
    };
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
      if (!(started instanceof NodeProcess)) throw spawnFailure(await started, launch);
      this.#begin(started);
    } finally {
      closeLog(log);
    }
  }

  /**
   * Adopts a process of this node that an earlier app started. Ends it if that app was stopping it, and resumes it if that app
   * had paused it for a copy.
   */
  adopt(entry: ProcessEntry, identity: NodeIdentity): void {
    const { fate, pausedSince } = this.#record;
    const wasStopping = this.isStopping;
    this.#record = { ...this.#record, fate: { kind: 'running' } };
    const process = NodeProcess.adopt(entry, identity, this.#table, pausedSince);
    this.#begin(process);
    // One that does not end is shown as living.
    if (wasStopping) void this.stop().catch(() => undefined);
    else if (fate.kind === 'running' && fate.copying) void this.setPaused(false).catch(() => undefined);
  }

  /** The record says that it was running, but it has no process now. */
  missed(): void {
    const intent = { kind: this.isStopping ? 'stop' : 'none' } as const;
    this.#keep(fateOf(intent, { kind: 'missed' }, new Date().toISOString(), this.#run()));
    this.#events.changed();
  }

  /** Whether its record says that it is being stopped. */
  get isStopping(): boolean {
    const { fate } = this.#record;
    return fate.kind === 'running' && fate.stopping === true;
  }

  /** Notes what it is to become among the members; null once it is that. */
  joinAs(role: NodeRecord['joins'] | null): void {
    this.#record = { ...this.#record, joins: role ?? undefined };
    this.#noteData();
    this.#tell();
  }

  /** Notes whether it answers as a learner. */
  noteLearner(isLearner: boolean): void {
    if (isLearner === (this.#record.isLearner ?? false)) return;
    this.#tell({ isLearner: isLearner || undefined });
  }

  /** Its data is gone, so it joins the others as a new node. */
  joinAnew(role: NodeRecord['joins']): void {
    this.#record = {
      ...this.#record,
      hasData: undefined,
      awaitsData: true,
      isRemoved: undefined,
      movedFrom: undefined,
      fate: { kind: 'stopped' },
    };
    this.#ended = { kind: 'stopped' };
    this.joinAs(role ?? null);
  }

  /** From its next start on it listens at this port for clients, and at the next one for the other nodes. */
  moveTo(clientPort: number): void {
    const [known, peerPort] = [this.#record.movedFrom ?? this.#record.peerPort, clientPort + 1];
    this.#record = {
      ...this.#record,
      clientPort,
      peerPort,
      movedFrom: known === peerPort ? undefined : known,
      formerPeerPorts: [...new Set([...(this.#record.formerPeerPorts ?? []), known])],
    };
    if (lackedPort(this.#ended)) this.#keep({ kind: 'stopped' });
    this.#tell();
  }

  /** If it ended with this trouble, it counts as stopped, because the cause is gone. */
  forgetTrouble(trouble: Reason['trouble']): void {
    if (this.lives || this.#ended.kind !== 'exited' || this.#ended.reason?.trouble !== trouble) return;
    this.#keep({ kind: 'stopped' });
    this.#tell();
  }

  /** The members know its peer port. */
  notePlaced(): void {
    if (this.#record.movedFrom === undefined) return;
    this.#tell({ movedFrom: undefined });
  }

  /** There is a copy of its data from that moment; undefined for none that it could start with. */
  noteCopy(at: string | undefined): void {
    this.#tell({ copiedAt: at });
  }

  /** It could not be started. */
  fail(failure: Failure): void {
    if (this.#process) return;
    this.#record = { ...this.#record, fate: { kind: 'stopped' } };
    this.#ended = { kind: 'failed', at: new Date().toISOString(), failure: failure.value };
    this.#events.changed();
  }

  /** Updates the health from the member's current answer and its log. */
  observe(seen: Pick<Seen, 'row' | 'lacksLeader' | 'shutOut'>): void {
    if (!this.#process) return;
    const health = nextHealth(this.#health, {
      ...seen,
      dataGone: this.#data.isGone(this.#health.kind === 'up'),
      now: new Date(),
      mayStart: performance.now() < this.#startUntil,
    });
    if (health.kind === 'up') this.#data.noteServing();
    this.#noteOpened(this.#process.pid);
    if (health === this.#health) return;
    this.#health = health;
    if (this.serves) this.noteRemoved(false);
    if (this.serves && this.#record.awaitsData) this.#tell({ awaitsData: undefined });
    if (this.serves && this.#noteData()) this.#events.recordChanged();
    this.#events.changed();
  }

  /** The next app must notice when the files of this process were replaced meanwhile. */
  #noteOpened(pid: number): void {
    const [{ inodes }, { opened }] = [this.#data, this.#record];
    if (!inodes?.log || (opened?.pid === pid && opened.log?.name === inodes.log.name)) return;
    this.#record = { ...this.#record, opened: { ...inodes, pid } };
    this.#events.recordChanged();
  }

  /** Notes whether its member was removed outside Quorate. A node that is still to join has none. */
  noteRemoved(isRemoved: boolean): void {
    if (this.#record.joins || isRemoved === (this.#record.isRemoved ?? false)) return;
    this.#record = { ...this.#record, isRemoved: isRemoved || undefined };
    if (!isRemoved && saysRemoved(this.#record.fate)) this.#keep({ kind: 'stopped' });
    this.#tell();
  }

  /** Updates the state from a look at the process table. */
  seen(process: NodeProcess, entry: ProcessEntry | undefined): void {
    this.#noteLook(process, process.seen(entry));
  }

  /** Records what the next app needs: when the process was paused, and which program it runs if the binary is a script. */
  #noteLook(process: NodeProcess, isNews: boolean): void {
    if (process !== this.#process) return;
    const [runs, pausedSince] = [process.runs ?? undefined, process.pausedSince ?? undefined];
    if (runs !== this.#record.runs || pausedSince !== this.#record.pausedSince) {
      this.#record = { ...this.#record, runs, pausedSince };
      this.#events.recordChanged();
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
    this.#record = { ...this.#record, fate: { kind: 'running', ...(stopping && { stopping }) } };
    this.#events.recordChanged();
  }

  /** Notes that it is paused only for a copy, so that the next app resumes it if this one is killed meanwhile. */
  noteCopying(copying: boolean): void {
    if (!this.#process || this.isStopping) return;
    this.#record = { ...this.#record, fate: { kind: 'running', ...(copying && { copying }) } };
    this.#events.recordChanged();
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
    const { diskFails } = this.#record;
    // It may end before the command returns.
    this.#tell({ diskFails: true });
    try {
      if (!(await this.#process?.refuseWrites())) throw new Failure('NODE_NOT_RUNNING', { node: this.name });
    } catch (error) {
      this.#tell({ diskFails });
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

  #begin(process: NodeProcess): void {
    this.#process = process;
    this.#intent = { kind: 'none' };
    this.#stoppingSince = null;
    this.#health = { kind: 'starting', since: process.startedAt, reason: null, failure: null };
    this.#startUntil = performance.now() + START_MS + 2 * this.#electionMs();
    const { opened } = this.#record;
    this.#data = new DataPresence(this.dataFolder, opened?.pid === process.pid ? opened : null);
    void process.ended.then((end) => this.#processEnded(process, end));
    this.#events.changed();
  }

  #processEnded(process: NodeProcess, end: ProcessEnd): void {
    if (this.#process !== process) return;
    this.#process = null;
    this.#stoppingSince = null;
    const intent: Intent =
      this.#intent.kind === 'none' && this.#record.diskFails ? { kind: 'fail-disk' } : this.#intent;
    const fate = fateOf(intent, end, new Date().toISOString(), this.#run());
    this.#keep(fate);
    this.#events.ended(fate);
    if (saysRemoved(fate)) this.noteRemoved(true);
    this.#events.changed();
  }

  /** Changes the record, and has it saved and shown. */
  #tell(change: Partial<NodeRecord> = {}): void {
    this.#record = { ...this.#record, ...change };
    this.#events.recordChanged();
    this.#events.changed();
  }

  #keep(fate: NodeFate): void {
    this.#record = { ...this.#record, fate };
    this.#ended = endedAs(fate, this.#run());
    this.#noteData();
  }

  /** Notes that it has data, once it has; says whether that is new. */
  #noteData(): boolean {
    if (this.#record.hasData || missingData(this.dataFolder) !== null) return false;
    this.#record = { ...this.#record, hasData: true };
    return true;
  }

  #run() {
    return { folder: this.folder, logFile: this.logFile, logOffset: this.#record.logOffset };
  }

  #state(): NodeState {
    const process = this.#process;
    if (!process) return this.#ended;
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

function spawnFailure(error: unknown, { identity, version }: Launch): unknown {
  const code = systemErrorCode(error);
  if (code === null) return error;
  if (code === 'ENOENT') return new Failure('ETCD_GONE', { version, path: identity.path }, { cause: error });
  if (code === 'EMFILE' || code === 'ENFILE') return fileFailure(error, identity.path, 'open');
  return new Failure(
    'ETCD_UNUSABLE',
    { path: identity.path, reason: { kind: 'said', detail: errorText(error) } },
    { cause: error },
  );
}
