import { isDeepStrictEqual } from 'node:util';
import type { Cluster } from '@shared/contract/local';
import { withoutRemoved } from '@shared/contract/nodes';
import type { MemberStatus } from '@shared/contract/members';
import { errorText, Failure } from '../../base/failure';
import type { Disposable } from '../../base/lifecycle';
import type { Live } from '../../base/live';
import { LiveValue } from '../../base/live';
import { Busy, type NodeBusy } from './busy';
import { ChosenEtcd } from './chosen-etcd';
import { ClusterWatch } from './cluster-watch';
import { KeepRunning } from './keep-running';
import { adoptNodes } from './living-nodes';
import { refuseFor } from './data-version';
import { mustLive, refuseHeldData, refuseOnWindows } from './refusals';
import { DataFaults } from '../membership/data-faults';
import { ClusterLinks } from '../links/cluster-links';
import { LocalNode } from '../node/node';
import { MENDED_BY_ETCD } from '../node/trouble';
import { isGone } from '../data/folders';
import { eraseLeftovers } from '../data/leftovers';
import { writerOf } from '../process/folder-holder';
import type { ProcessEntry } from '../process/process-entry';
import { startAll } from '../membership/join-in-turn';
import { Membership } from '../membership/membership';
import { noteListed, noteListedOnDisk } from '../membership/removed';
import { eraseKept } from '../recovery/kept-data';
import { Recovery } from '../recovery/recovery';
import type { ClusterRecord, NodeRecord } from '../record/record';
import { recordFor } from '../record/node-etcd';
import { portsOf } from '../record/ports-of';
import { Saver } from '../record/saver';
import { learnersHad, maxLearners, refuseFewerLearners } from '../record/learners';
import { checkTuning } from '../record/tuning';
import { Protection } from '../security/protection';
import { joinedCluster } from './lost-data';
import { Runner } from './runner';
import { stateOf } from './state';
import type { ClusterContext } from './context';

/** The parts of a cluster that only a rolling change of its etcd gets from outside. */
export type UpgradeParts = { runner: Runner; etcd: ChosenEtcd; did: ClusterContext['did'] };

/** A local cluster: its nodes, what is observed of them, and the actions on one node or all. */
export class LocalCluster implements Disposable {
  readonly id: string;
  readonly watch: ClusterWatch;
  readonly links: ClusterLinks;
  readonly membership: Membership;
  readonly protection: Protection;
  readonly recovery = new Recovery({
    nodes: () => this.nodes,
    record: () => this.record,
    note: (change) => this.change(change),
    roleOf: (node) => this.membership.roleOf(node),
    during: (action, work) => this.#busy.onCluster(action, work),
    forgetAnswers: (nodes) => {
      this.watch.observer.forgetList();
      this.watch.forgetAnswers(nodes);
    },
    stop: () => this.#runner.stop(),
    start: (nodes) => this.#runner.start(nodes),
    startAlone: (node) => this.#runner.startAlone(node),
    findEtcd: () => this.#etcd.find(),
    refuseUnstartable: (first) => this.#runner.refuseUnstartable(first),
    refuseData: (minor) => refuseFor(minor, this.#record.etcd.version),
    writerOf: (file) => writerOf(file, this.#around.table),
  });
  readonly dataFaults = new DataFaults({
    during: (name, work) =>
      this.#busy.onNode(name, 'copying', () =>
        refuseHeldData([this.node(name)], this.#around.table).then(work),
      ),
    refuseCopy: (node, folder) => this.#etcd.refuseCopy(node.name, folder),
    kill: (node) => this.#runner.kill(node),
    forgetAnswers: (node) => this.watch.forgetAnswers([node]),
    save: () => this.#saver.save(),
    start: (node) => this.#runner.start([node]),
  });
  /** The watch, the links and the other parts share this array. */
  readonly #nodes: LocalNode[];
  readonly #around: ClusterContext;
  readonly #busy: Busy;
  readonly #runner: Runner;
  readonly #saver: Saver;
  readonly #etcd: ChosenEtcd;
  readonly #keepRunning: KeepRunning;
  readonly #state: LiveValue<Cluster>;
  #record: ClusterRecord;

  constructor(record: ClusterRecord, around: ClusterContext) {
    this.id = record.id;
    this.#record = record;
    this.#around = around;
    this.#busy = new Busy(
      () => this.name,
      () => this.#publish(),
    );
    this.#saver = new Saver({
      write: () => around.write(this.record),
      isClosed: () => this.disposed,
      changed: (error) => {
        if (error) around.log.warn('a record was not saved', { cluster: this.id, reason: errorText(error) });
        this.#publish();
      },
    });
    const { folder, launcher, log } = around;
    this.protection = new Protection(record, this, around);
    this.#nodes = record.nodes.map((node) => this.#make(node));
    this.links = new ClusterLinks(
      {
        nodes: this.nodes,
        record: () => this.#record,
        setFaults: (faults) => {
          this.watch.observer.expectChange();
          this.#record = { ...this.#record, faults };
          this.#publish();
          return this.#saver.keepSaved();
        },
      },
      { folder, launcher, log },
    );
    this.membership = new Membership({
      folder,
      nodes: this.nodes,
      observer: () => this.watch.observer,
      links: this.links,
      insert: (added) => this.#insert(added),
      drop: (node) => this.#drop(node),
      save: () => this.#saver.save(),
      start: (node) => this.#runner.start([node]),
      stop: (node) => this.#runner.stopOne(node),
      forgetAnswers: (node) => this.watch.forgetAnswers([node]),
      refuseLastCopy: (node) => joinedCluster(node, this.nodes),
      refuseUnusableEtcd: () => this.#etcd.usable(),
      etcdVersion: () => this.#record.etcd.version,
      maxLearners: () => maxLearners(this.#record.tuning),
      during: (name, action, work) => this.#busy.onNode(name, action, work),
      reserved: (more) =>
        new Map([
          ...around.reserved(),
          ...portsOf(this.record),
          ...more.map((port) => [port, this.name] as const),
        ]),
      did: around.did,
      log,
    });
    const recorded = {
      nodes: this.nodes,
      record: () => this.record,
      note: (change: Partial<ClusterRecord>) => (this.#record = { ...this.#record, ...change }),
    };
    this.#etcd = new ChosenEtcd({ ...recorded, resolve: around.resolve });
    this.#keepRunning = new KeepRunning({
      nodes: this.nodes,
      busy: this.#busy,
      isKept: () => this.isKept,
      stop: () => this.#runner.stop().catch((error: unknown) => this.#notStopped(error)),
    });
    this.watch = new ClusterWatch(this.nodes, {
      ...around,
      credentials: this.protection.credentials,
      shutOut: (node) => this.links.failureOf(node),
      changed: () => this.#publish(),
      served: (statuses) => this.#served(statuses),
      listed: (members, by) => noteListed(this, members, by),
    });
    this.#runner = new Runner(
      {
        ...recorded,
        saver: this.#saver,
        etcd: this.#etcd,
        watch: this.watch,
        links: this.links,
        membership: this.membership,
        keepRunning: this.#keepRunning,
      },
      around,
    );
    this.#state = new LiveValue(this.#snapshot());
    this.protection.user.onChange(() => this.#publish());
    this.protection.user.onChange(() => void this.watch.observer.refresh());
  }

  get nodes(): readonly LocalNode[] {
    return this.#nodes;
  }

  get state(): Live<Cluster> {
    return this.#state;
  }

  /** The record as saved to disk. */
  get record(): ClusterRecord {
    return { ...this.#record, nodes: this.nodes.map((node) => node.record) };
  }

  get name(): string {
    return this.#record.name;
  }

  /** Whether its nodes outlive the app. They do not if it is stopping, or if its folder is gone, because the next app would not find them. */
  get isKept(): boolean {
    const stays = this.#record.keepRunning || this.#around.leaving();
    return stays && this.#busy.cluster !== 'stopping' && !isGone(this.#around.folder);
  }

  node(name: string): LocalNode {
    const found = this.nodes.find((node) => node.name === name);
    if (!found) throw new Failure('NOT_FOUND', { what: 'node', name });
    return found;
  }

  /**
   * Finds the cluster's living processes among `processes`. A node that was running and has none ended while the
   * app was not there.
   */
  adopt(processes: readonly ProcessEntry[]): void {
    const wasStopping = adoptNodes(this, processes, this.#around);
    void this.links.update();
    const dataFolders = this.nodes.map(({ dataFolder }) => dataFolder);
    eraseLeftovers(this.#around.folder, dataFolders);
    this.lookAtData();
    void this.#saver.keepSaved();
    // As during any stop, no start comes between: it would leave out the nodes that have not ended yet.
    if (wasStopping && !this.recovery.isUnfinished)
      void this.stop().catch((error: unknown) => this.#notStopped(error));
    void this.recovery.undoUnfinished().catch((error: unknown) => {
      this.#around.log.error('data was not put back', { cluster: this.id, reason: errorText(error) });
    });
  }

  /** The first start, with ports and binary already checked. Returns the failures. */
  async startNew(): Promise<Failure[]> {
    let failures: Failure[] = [];
    await this.#busy.onCluster('starting', async () => {
      failures = await this.#runner.launchNew();
    });
    return failures;
  }

  /**
   * Starts the members that have no process; returns once those that are to join the others are members, or at a stop. Throws a
   * failure if any node could not be started.
   */
  async start(): Promise<void> {
    await this.#busy.onCluster('starting', (signal) => {
      noteListedOnDisk(this.nodes);
      return startAll(withoutRemoved(this.nodes), (nodes) => this.#runner.start(nodes), signal);
    });
  }

  /**
   * Ends every process: SIGTERM, SIGKILL after 4 s. Then all ports are free. Actions that are under way finish first, but
   * no longer wait for nodes to join. Throws NODE_NOT_ENDED when a process survives.
   */
  async stop(): Promise<void> {
    const tellNextApp = () => this.nodes.forEach((node) => node.noteStopping(true));
    await this.#busy.stopCluster(tellNextApp, async () => {
      await this.membership.prepareUpdate();
      await this.#runner.stop();
    });
  }

  /**
   * Stops the cluster, ends all watching, then calls `remove`, which deletes it. Throws NODE_DATA_IN_USE or NODE_NOT_ENDED before
   * anything is deleted.
   */
  async delete(remove: () => Promise<void>): Promise<void> {
    await this.#busy.onCluster('deleting', async () => {
      await refuseHeldData(this.nodes, this.#around.table);
      await this.#runner.stop();
      await this.dispose();
      // A write may still be under way.
      await this.#saver.save().catch(() => undefined);
      await remove();
    });
  }

  /** Changes fields of the record, and changes them back when it cannot be saved. */
  async change(change: Partial<Omit<ClusterRecord, 'id' | 'nodes'>>): Promise<void> {
    this.#busy.refuseDuring('deleting');
    const old: Readonly<Record<string, unknown>> = this.#record;
    this.#record = { ...this.#record, ...change };
    this.#publish();
    try {
      await this.#saver.save();
    } catch (error) {
      for (const field of Object.keys(change)) this.#record = { ...this.#record, [field]: old[field] };
      this.#publish();
      throw error;
    }
  }

  /**
   * Selects another etcd; takes effect at the next start. Flags that its version dropped get their new names. Throws
   * BUSY, CLUSTER_RUNNING, LEARNER_LIMIT_TOO_LOW, and as `ChosenEtcd.usable` for data that it must not have.
   */
  async setEtcd(etcd: ClusterRecord['etcd']): Promise<void> {
    this.#busy.refuseAny();
    const change = this.#etcd.changeTo(etcd);
    refuseFewerLearners(this.#record, change);
    await this.change(change);
    this.watch.forgetAnswers(this.nodes);
    for (const node of this.nodes) node.forgetTrouble(...MENDED_BY_ETCD);
  }

  /** Runs a rolling change while keeping other actions away. The signal aborts when the user stops the cluster. Throws BUSY. */
  whileUpgrading(work: (parts: UpgradeParts, signal: AbortSignal) => Promise<void>): Promise<void> {
    const parts = { runner: this.#runner, etcd: this.#etcd, did: this.#around.did };
    return this.#busy.onCluster('upgrading', (signal) => work(parts, signal));
  }

  /** Throws BUSY during a restore or recovery, and as `eraseKept`. */
  async deleteKept(name: string, folder: string): Promise<void> {
    await this.#onNode(name, 'copying', (node) => eraseKept(this.#record, node, folder));
  }

  /** Replaces the tuning; takes effect at the next start. Throws BUSY, CLUSTER_RUNNING, LEARNER_LIMIT_TOO_LOW, and as `checkTuning`. */
  async setTuning(tuning: ClusterRecord['tuning']): Promise<void> {
    this.#busy.refuseAny();
    if (this.nodes.some(({ lives }) => lives)) throw new Failure('CLUSTER_RUNNING', { name: this.name });
    checkTuning(tuning, this.nodes.length, this.#record.security);
    refuseFewerLearners(this.#record, { ...this.#record, tuning });
    await this.change({ tuning });
    for (const node of this.nodes) node.forgetTrouble('flag-unknown', 'memory-refused');
  }

  /** Reads the version of the data again, unless a node runs. */
  lookAtData(): void {
    this.#etcd.lookAtData();
    this.#publish();
  }

  lookAtFolders(): void {
    if (this.#busy.cluster === null && this.nodes.some(({ lives }) => !lives)) this.#publish();
  }

  async startNode(name: string): Promise<void> {
    await this.#onNode(name, 'starting', (node) => this.#runner.start([node]));
  }

  async stopNode(name: string): Promise<void> {
    await this.#onNode(name, 'stopping', (node) => this.#runner.stopOne(mustLive(node)));
  }

  /** Works while another action is under way, because a kill is how you end a stop that hangs. Never throws BUSY. */
  async killNode(name: string): Promise<void> {
    const node = mustLive(this.node(name));
    const kill = () => this.#runner.kill(mustLive(node));
    await (this.#busy.allows(name) ? this.#busy.onNode(name, 'killing', kill) : kill());
  }

  async pauseNode(name: string): Promise<void> {
    refuseOnWindows('pause');
    await this.#onNode(name, 'pausing', (node) => node.setPaused(true));
  }

  async resumeNode(name: string): Promise<void> {
    refuseOnWindows('resume');
    await this.#onNode(name, 'resuming', (node) => node.setPaused(false));
  }

  async restartNode(name: string): Promise<void> {
    await this.#onNode(name, 'restarting', async (node) => {
      // A node that cannot start again must not end: it may still hold the last copy of its data.
      await joinedCluster(node, this.nodes);
      if (node.lives) await this.#etcd.usable(recordFor(this.#record, name).etcd);
      await node.notes.whileRestarting(async () => {
        if (node.lives) await this.#runner.stopOne(node);
        await this.#runner.start([node]);
      });
    });
  }

  /** Called when the app closes; see `KeepRunning`. */
  async close(): Promise<void> {
    try {
      await this.#keepRunning.close();
    } finally {
      // From here on nothing else is saved, so this is the last write.
      await this.dispose();
      if (!isGone(this.#around.folder)) await this.#saver.save();
    }
  }

  get disposed(): boolean {
    return this.watch.disposed;
  }

  async dispose(): Promise<void> {
    await Promise.all([this.watch.dispose(), this.links.dispose()]);
  }

  #make(record: NodeRecord): LocalNode {
    const { folder: clusterFolder, table } = this.#around;
    const electionMs = () => this.#record.tuning.electionMs;
    const events = {
      changed: () => this.#nodeChanged(),
      recordChanged: () => void this.#saver.keepSaved(),
      ended: () => this.#nodeEnded(),
    };
    return new LocalNode(record, { clusterFolder, electionMs, table, events }, this.protection);
  }

  async #insert(record: NodeRecord): Promise<LocalNode> {
    const node = this.#make(record);
    this.#nodes.push(node);
    this.#nodeChanged();
    try {
      await this.#saver.save();
    } catch (error) {
      // The first failure is the one to tell.
      await this.#drop(node).catch(() => undefined);
      throw error;
    }
    return node;
  }

  async #drop(node: LocalNode): Promise<void> {
    this.#nodes.splice(this.#nodes.indexOf(node), 1);
    this.#nodeChanged();
    // The node is gone whether or not that can be saved now.
    await this.#saver.keepSaved();
    await this.links.forget(node);
  }

  #served(statuses: readonly MemberStatus[]): void {
    this.protection.look();
    if (statuses.length > 0) this.membership.look();
    if (!this.#etcd.served(statuses)) return;
    this.#publish();
    void this.#saver.keepSaved();
  }

  /** Nobody waits for this process: it is shown as living, and the next app finds it. */
  #notStopped(error: unknown): void {
    this.#around.log.warn('a node was not stopped', { cluster: this.id, reason: errorText(error) });
  }

  async #onNode(name: string, action: NodeBusy, work: (node: LocalNode) => Promise<void>): Promise<void> {
    const node = this.node(name);
    await this.#busy.onNode(name, action, () => work(node));
  }

  #nodeChanged(): void {
    void this.links.update();
    this.watch.nodesChanged();
    this.#publish();
  }

  #nodeEnded(): void {
    this.#etcd.lookAtData();
    void this.#saver.keepSaved();
  }

  #snapshot(): Cluster {
    const isBusy = ({ name, lives, record }: LocalNode) =>
      this.#busy.has(name) || (this.#busy.cluster === 'starting' && !lives && record.joins !== undefined);
    return stateOf(this.#record, {
      folder: this.#around.folder,
      isFolderGone: !this.disposed && isGone(this.#around.folder),
      written: this.#etcd.written,
      tls: this.protection.tls,
      user: this.protection.user.value?.name ?? null,
      nodes: this.nodes.map((node) => node.snapshot(isBusy(node), this.recovery.isUnfinished)),
      busy: this.#busy.cluster,
      runningSince: this.watch.runningSince.toISOString(),
      recoveryUndone: this.#record.recoveryUndone ?? false,
    });
  }

  #publish(): void {
    this.#record = { ...this.#record, learnersHad: learnersHad(this.#record, this.record.nodes) };
    const now = this.#snapshot();
    if (!isDeepStrictEqual(now, this.#state.value)) this.#state.value = now;
  }
}
