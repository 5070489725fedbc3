import { isDeepStrictEqual } from 'node:util';
import { realpath } from 'node:fs/promises';
import type { LinkFault } from '@shared/contract/links';
import type {
  Cluster,
  ClustersState,
  ClusterTuning,
  CreateCluster,
  LinkedFolder,
  NodeDatabase,
  SavedEntry,
  SnapshotFile,
} from '@shared/contract/local';
import { isRunning } from '@shared/local/running';
import { errorText, Failure, isFailure } from '../base/failure';
import { withHome } from '../base/files/typed-path';
import type { Disposable } from '../base/lifecycle';
import type { Live } from '../base/live';
import { LiveValue, pause } from '../base/live';
import type { Log } from '../base/log';
import type { Recorder } from '../base/recorder';
import type { NodeLog } from '../logs/node-log';
import type { MemberObserver } from '../members/observer';
import { LocalCluster } from './cluster/cluster';
import { newCluster } from './cluster/new-cluster';
import { restartInTurn } from './cluster/restart-in-turn';
import { linkedFolders } from './data/linked-folders';
import { Links } from './links/links';
import { findPorts, firstPort } from './process/ports';
import type { ProcessEntry } from './process/process-entry';
import type { ProcessTable } from './process/process-table';
import { systemProcesses } from './process/system-processes';
import type { ClusterRecord } from './record/record';
import type { DataFaults } from './membership/data-faults';
import { TakenNames } from './record/names';
import { portsOf } from './record/ports-of';
import type { ReadRecords } from './record/record-store';
import { RecordStore } from './record/record-store';
import { checkTuning, refuseSharedPort } from './record/tuning';
import { databasesOf, savedEntriesOf } from './recovery/databases';
import { Supervisor } from './cluster/supervisor';
import { etcdUsers, withLocatedEtcd } from './cluster/own-etcd';
import { correctedRecord } from './cluster/outdated-record';
import { ownProcesses } from './cluster/own-processes';
import { type UnreadableCluster, unreadableNow } from './cluster/unreadable-cluster';

export interface LocalClustersOptions {
  /** The folder of all clusters; created if needed. */
  readonly folder: string;
  readonly toolchain: {
    resolve(path: string | null): Promise<{ readonly path: string; readonly version: string }>;
    /** Where a saved etcd is now; at the same path by default. */
    locate?(path: string): Promise<string>;
  };
  /** Kept up to date: the names of the clusters that use an etcd, by its path. */
  readonly users: LiveValue<ReadonlyMap<string, readonly string[]>>;
  /** The interval between two questions to a member, in milliseconds. */
  readonly refreshMs: () => number;
  readonly commands: Recorder;
  readonly log: Log;
  /** See `LinksOptions`. */
  readonly linkThread: string | null;
  /** The system's table by default. */
  readonly table?: ProcessTable;
}

/** Members that serve answer within this time, so that clusters are shown right from the start. Milliseconds. */
const FIRST_ANSWERS_MS = 300;

/** The clusters of this app: real etcd processes on this machine, which it starts, watches and ends. */
export class LocalClusters implements Disposable {
  readonly #options: LocalClustersOptions;
  readonly #table: ProcessTable;
  readonly #store: RecordStore;
  readonly #links: Links;
  #unreadable: readonly UnreadableCluster[] = [];
  readonly #clusters = new Map<string, LocalCluster>();
  readonly #state: LiveValue<ClustersState>;
  readonly #supervisor: Supervisor;
  #creation: Promise<unknown> = Promise.resolve();
  #close: Promise<void> | null = null;

  private constructor(options: LocalClustersOptions, store: RecordStore) {
    this.#options = options;
    this.#table = options.table ?? systemProcesses();
    this.#store = store;
    this.#links = new Links({ thread: options.linkThread, log: options.log });
    this.#state = new LiveValue<ClustersState>({ clusters: [], unreadable: [] });
    const all = () => [...this.#clusters.values(), ...this.#unreadable];
    this.#supervisor = new Supervisor(this.#table, all, options.log);
  }

  /**
   * Reads the clusters' records, and adopts nodes that an earlier app left running, on purpose or because it was
   * killed. Throws DISK_FULL or NOT_PERMITTED when the folder cannot be created.
   */
  static async open(options: LocalClustersOptions): Promise<LocalClusters> {
    const store = await RecordStore.open(options.folder);
    const read = await store.readAll();
    const clusters = new LocalClusters(options, store);
    if (read.records.length + read.unreadable.length > 0) await clusters.#adopt(read);
    // The first thing to do in an empty window is to create a cluster.
    else clusters.#links.warm();
    return clusters;
  }

  get state(): Live<ClustersState> {
    return this.#state;
  }

  /** The running clusters that `close` stops. */
  get ending(): readonly Cluster[] {
    const all = [...this.#clusters.values()].filter(({ isKept }) => !isKept);
    return all.map(({ state }) => state.value).filter(isRunning);
  }

  /** The observer of a cluster's members. Throws NOT_FOUND. */
  observer(cluster: string): MemberObserver {
    return this.#cluster(cluster).watch.observer;
  }

  /** The log of a node. Throws NOT_FOUND. */
  log(cluster: string, node: string): NodeLog {
    const found = this.#cluster(cluster);
    return found.watch.log(found.node(node));
  }

  /** The folder of a node, or of the cluster (`node` null). Throws NOT_FOUND. */
  folderOf(cluster: string, node: string | null): string {
    const found = this.#cluster(cluster);
    return node === null ? this.#store.folderOf(cluster) : found.node(node).folder;
  }

  /** An unused name, and the first of the ports that a cluster of `size` would get; null when none are free. */
  async suggest(size: number, stem = 'demo'): Promise<{ name: string; firstPort: number | null }> {
    // Whoever asks is about to create a cluster.
    this.#links.warm();
    const name = this.#takenNames().numbered(stem);
    const first = await findPorts(firstPort(), { count: 2 * size, reserved: this.#reserved() }).catch(
      () => null,
    );
    return { name, firstPort: first };
  }

  /**
   * Creates a cluster and starts it; returns its ID once its processes are spawned. If no node could be started,
   * throws the failure and leaves nothing behind; if some could, the others are shown as failed.
   */
  async create(input: CreateCluster): Promise<string> {
    this.#refuseWhenClosing();
    checkTuning(input.tuning, input.size);
    const etcd = await this.#resolve(input.etcdPath);
    const cluster = await this.#oneByOne(() => this.#make(input, etcd));
    const failures = await cluster.startNew();
    const [failure] = failures;
    if (failure && failures.length === cluster.nodes.length) {
      // If it cannot be deleted, it is shown with the same failure.
      await this.#delete(cluster).catch(() => undefined);
      throw failure;
    }
    return cluster.id;
  }

  async start(cluster: string): Promise<void> {
    await this.#starting(cluster, (found) => found.start());
  }

  async stop(cluster: string): Promise<void> {
    await this.#cluster(cluster).stop();
  }

  /**
   * Reads the records again, and adds the clusters that were repaired or put back. Returns how many records still cannot
   * be used. Throws as `fileFailure` when the folder cannot be read.
   */
  async reload(): Promise<number> {
    this.#refuseWhenClosing();
    return this.#oneByOne(async () => {
      // One that is deleted meanwhile must not come back.
      const known = new Set(this.#clusters.keys());
      const { records, unreadable } = await this.#store.readAll();
      await this.#adopt({ records: records.filter(({ id }) => !known.has(id)), unreadable });
      return unreadable.length;
    });
  }

  /** Stops what runs of a cluster whose record cannot be used, by its folder. Throws NOT_FOUND, NODE_NOT_ENDED. */
  async stopUnreadable(folder: string): Promise<void> {
    await this.#oneByOne(async () => {
      const found = this.#unreadable.find((each) => each.folder === folder);
      if (!found) throw new Failure('NOT_FOUND', { what: 'cluster', name: folder });
      await found.stop();
    });
  }

  /** The folders of a cluster that are links: deleting it leaves what they lead to. Throws NOT_FOUND. */
  linkedFolders(id: string): Promise<LinkedFolder[]> {
    const nodes = this.#cluster(id).nodes.flatMap(({ folder, dataFolder }) => [folder, dataFolder]);
    return linkedFolders([this.#store.folderOf(id), ...nodes]);
  }

  /** Stops a cluster and deletes everything of it, except what `linkedFolders` lead to. Throws NAME_MISMATCH. */
  async remove(id: string, typedName: string): Promise<void> {
    const cluster = this.#cluster(id);
    if (typedName !== cluster.name) {
      throw new Failure('NAME_MISMATCH', { expected: cluster.name, typed: typedName });
    }
    await this.#delete(cluster);
  }

  /** Throws NAME_TAKEN. */
  async rename(id: string, name: string): Promise<void> {
    const cluster = this.#cluster(id);
    this.#takenNames(id).refuse(name);
    await cluster.change({ name });
  }

  /** Creates a cluster of the same shape without the data; see `create`. */
  async duplicate(id: string, name: string): Promise<string> {
    const { etcd, tuning, nodes } = this.#cluster(id).record;
    refuseSharedPort(tuning);
    return this.create({ name, size: nodes.length, etcdPath: etcd.path, tuning, firstPort: null });
  }

  async setKeepRunning(cluster: string, keepRunning: boolean): Promise<void> {
    await this.#cluster(cluster).setKeepRunning(keepRunning);
  }

  /**
   * Selects another etcd for a stopped cluster. Throws BUSY, CLUSTER_RUNNING, ETCD_DOWNGRADE, and as `create` for
   * the path.
   */
  async setEtcd(id: string, etcdPath: string): Promise<void> {
    const cluster = this.#cluster(id);
    await cluster.setEtcd(await this.#resolve(etcdPath));
  }

  /** Replaces the tuning of a stopped cluster. Throws BUSY, CLUSTER_RUNNING, and as `checkTuning`. */
  async setTuning(id: string, tuning: ClusterTuning): Promise<void> {
    await this.#cluster(id).setTuning(tuning);
  }

  lookAtData(cluster: string): void {
    this.#cluster(cluster).lookAtData();
  }

  async startNode(cluster: string, node: string): Promise<void> {
    await this.#starting(cluster, (found) => found.startNode(node));
  }

  async stopNode(cluster: string, node: string): Promise<void> {
    await this.#cluster(cluster).stopNode(node);
  }

  async killNode(cluster: string, node: string): Promise<void> {
    await this.#cluster(cluster).killNode(node);
  }

  async pauseNode(cluster: string, node: string): Promise<void> {
    await this.#cluster(cluster).pauseNode(node);
  }

  async resumeNode(cluster: string, node: string): Promise<void> {
    await this.#cluster(cluster).resumeNode(node);
  }

  async restartNode(cluster: string, node: string): Promise<void> {
    await this.#starting(cluster, (found) => found.restartNode(node));
  }

  async restartNodes(id: string, names: readonly string[]): Promise<void> {
    const cluster = this.#cluster(id);
    const nodes = names.map((name) => cluster.node(name));
    await restartInTurn(nodes, {
      restart: (name) => this.restartNode(id, name),
      isStopping: () => cluster.state.value.busy !== null || this.#close !== null,
    });
  }

  /** Adds a node to a running cluster, and starts it; returns its name. See `Membership`, also for the next five. */
  async addNode(cluster: string, votes: boolean): Promise<string> {
    this.#refuseWhenClosing();
    refuseSharedPort(this.#cluster(cluster).record.tuning);
    return this.#oneByOne(() => this.#cluster(cluster).membership.add(votes));
  }

  async removeNode(id: string, node: string): Promise<void> {
    const cluster = this.#cluster(id);
    await cluster.membership.remove(cluster.node(node));
  }

  async replaceNode(id: string, node: string): Promise<void> {
    this.#refuseWhenClosing();
    const cluster = this.#cluster(id);
    await cluster.membership.replace(cluster.node(node));
  }

  async moveNode(id: string, node: string, port: number): Promise<void> {
    this.#refuseWhenClosing();
    const cluster = this.#cluster(id);
    await this.#oneByOne(() => cluster.membership.move(cluster.node(node), port));
  }

  promoteNode(id: string, node: string): void {
    const cluster = this.#cluster(id);
    cluster.membership.promote(cluster.node(node));
  }

  async moveLeader(id: string, node: string): Promise<void> {
    const cluster = this.#cluster(id);
    await cluster.membership.lead(cluster.node(node));
  }

  /** Does something to the data of a node; see `DataFaults`. */
  async onData(cluster: string, node: string, fault: keyof DataFaults): Promise<void> {
    this.#refuseWhenClosing();
    const found = this.#cluster(cluster);
    await found.dataFaults[fault](found.node(node));
  }

  /** See `Recovery`, also for the next two. */
  async recoverFrom(id: string, node: string): Promise<void> {
    this.#refuseWhenClosing();
    const cluster = this.#cluster(id);
    await cluster.recovery.fromNode(cluster.node(node));
  }

  lookAtSnapshot(cluster: string, file: string, signal?: AbortSignal): Promise<SnapshotFile> {
    return this.#cluster(cluster).recovery.look(withHome(file), signal);
  }

  async restore(cluster: string, file: string, fingerprint?: string): Promise<void> {
    this.#refuseWhenClosing();
    await this.#cluster(cluster).recovery.fromSnapshot(withHome(file), fingerprint);
  }

  /** See `databasesOf`. Throws NOT_FOUND. */
  databases(cluster: string): Promise<NodeDatabase[]> {
    return databasesOf(this.#cluster(cluster).nodes);
  }

  /** See `savedEntriesOf`. Throws NOT_FOUND. */
  savedEntries(cluster: string): SavedEntry[] {
    return savedEntriesOf(this.#cluster(cluster).nodes);
  }

  /** Disturbs the links of a cluster; returns the ID of the fault. Throws NOT_FOUND, LINKS_DIRECT. */
  disturb(cluster: string, fault: LinkFault): Promise<string> {
    return this.#cluster(cluster).links.disturb(fault);
  }

  /** Ends one fault, or all (null). */
  async heal(cluster: string, id: string | null): Promise<void> {
    await this.#cluster(cluster).links.heal(id);
  }

  /** Closes the connections between two nodes once. Throws NOT_FOUND, LINKS_DIRECT. */
  async dropLink(cluster: string, [one, other]: readonly [string, string]): Promise<void> {
    await this.#cluster(cluster).links.drop(one, other);
  }

  /** Stops, within 5 s, all clusters that are not set to keep running, and disposes of the others. */
  close(): Promise<void> {
    this.#close ??= this.#closeAll();
    return this.#close;
  }

  dispose(): Promise<void> {
    return this.close();
  }

  async #adopt({ records, unreadable }: ReadRecords): Promise<void> {
    const locate = async (path: string) => (await this.#options.toolchain.locate?.(path)) ?? path;
    const located = await Promise.all(records.map((record) => withLocatedEtcd(record, locate)));
    const processes = await this.#processes();
    const around = { table: this.#table, changed: () => this.#publish() };
    this.#unreadable = unreadableNow(this.#unreadable, unreadable, processes, around);
    this.#publish();
    for (const record of located) {
      const folder = this.#store.folderOf(record.id);
      const running = ownProcesses(folder, processes, this.#table);
      // Another cluster may have got its name while its record was away.
      const isTaken = new TakenNames(this.#clusters.values()).has(record.name);
      const all = new TakenNames([...this.#clusters.values(), ...this.#unreadable, ...located]);
      const name = isTaken ? all.numbered(record.name, 2) : record.name;
      this.#add(correctedRecord({ ...record, name }, folder, running)).adopt(processes);
    }
    const living = [...this.#clusters.values()].filter(({ nodes }) => nodes.some(({ lives }) => lives));
    const answers = Promise.all(living.map(({ watch }) => watch.observer.refresh()));
    if (living.length > 0) await Promise.race([answers, pause(FIRST_ANSWERS_MS)]);
  }

  /** Without the table no process can be adopted; etcd's own locks then keep a second process off the data. */
  async #processes(): Promise<readonly ProcessEntry[]> {
    try {
      return await this.#table.list();
    } catch (error) {
      this.#options.log.error('the process table could not be read', { reason: errorText(error) });
      return [];
    }
  }

  /**
   * Two clusters created at once must not choose the same name or ports, and records are read while none is half written
   * and none of their processes is being stopped.
   */
  #oneByOne<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#creation.then(work);
    // Without its result, which would keep a deleted cluster and its logs in memory.
    this.#creation = Promise.allSettled([result]).then(() => undefined);
    return result;
  }

  async #make(input: CreateCluster, etcd: ClusterRecord['etcd']): Promise<LocalCluster> {
    this.#refuseWhenClosing();
    this.#takenNames().refuse(input.name);
    const record = await newCluster(input, etcd, this.#reserved());
    try {
      await this.#store.write(record);
    } catch (error) {
      // What cannot be written can often not be deleted, either; the first failure is the one to tell.
      await this.#store.remove(record.id).catch(() => undefined);
      throw error;
    }
    return this.#add(record);
  }

  #add(record: ClusterRecord): LocalCluster {
    const cluster = new LocalCluster(record, {
      folder: this.#store.folderOf(record.id),
      write: (changed) => this.#store.write(changed),
      resolve: (path) => this.#resolve(path),
      reserved: () => this.#reserved(({ id }) => id !== record.id),
      inUse: () => this.#portsOf(({ id, nodes }) => id !== record.id && nodes.some(({ lives }) => lives)),
      closing: () => this.#close !== null,
      did: (command) => {
        const connection = { kind: 'local', cluster: record.id } as const;
        this.#options.commands.record({ connection, area: 'members', command }, null);
      },
      links: this.#links,
      table: this.#table,
      refreshMs: this.#options.refreshMs,
      log: this.#options.log,
    });
    this.#clusters.set(record.id, cluster);
    cluster.state.onChange(() => this.#publish());
    this.#publish();
    return cluster;
  }

  async #delete(cluster: LocalCluster): Promise<void> {
    try {
      await cluster.delete(() => this.#store.remove(cluster.id));
    } catch (error) {
      // The deletion failed after watching had ended: start over with the same record.
      if (cluster.disposed) this.#add(cluster.record);
      throw error;
    }
    this.#clusters.delete(cluster.id);
    this.#publish();
  }

  async #closeAll(): Promise<void> {
    const all = [...this.#clusters.values(), ...this.#unreadable];
    const ends = await Promise.allSettled(all.map((cluster) => cluster.close()));
    await Promise.all([this.#supervisor.dispose(), this.#links.dispose()]);
    for (const end of ends) if (end.status === 'rejected') throw end.reason;
  }

  /** Throws as the toolchain does, but NOT_FOUND for a missing `path`: other etcds may still be there. */
  async #resolve(path: string | null): Promise<ClusterRecord['etcd']> {
    const found = await this.#options.toolchain.resolve(path).catch((error: unknown) => {
      if (path === null || !isFailure(error) || error.code !== 'ETCD_MISSING') throw error;
      throw new Failure('NOT_FOUND', { what: 'etcd', name: path }, { cause: error });
    });
    const executable = await realpath(found.path).catch(() => found.path);
    return { path: found.path, version: found.version, executable };
  }

  #cluster(id: string): LocalCluster {
    const found = this.#clusters.get(id);
    if (!found) throw new Failure('NOT_FOUND', { what: 'cluster', name: id });
    return found;
  }

  /** The ports that no new node may get: `#portsOf`, and those of unreadable clusters. */
  #reserved(counts: (cluster: LocalCluster) => boolean = () => true): ReadonlyMap<number, string> {
    return new Map([...this.#unreadable.flatMap(({ ports }) => ports), ...this.#portsOf(counts)]);
  }

  /** The names of our clusters by the ports they reserve; only of those that `counts` accepts. */
  #portsOf(counts: (cluster: LocalCluster) => boolean): ReadonlyMap<number, string> {
    return new Map([...this.#clusters.values()].filter(counts).flatMap(({ record }) => [...portsOf(record)]));
  }

  /** Also those of unreadable clusters, which come back once they are repaired. */
  #takenNames(but?: string): TakenNames {
    const others = [...this.#clusters.values()].filter(({ id }) => id !== but);
    return new TakenNames([...others, ...this.#unreadable]);
  }

  /**
   * Starts nodes of a cluster: at once, so that whatever is asked for next finds them busy, unless their data has to be put back
   * first. Throws CANCELLED while the app closes, and NOT_FOUND.
   */
  #starting(cluster: string, start: (found: LocalCluster) => Promise<void>): Promise<void> {
    this.#refuseWhenClosing();
    const found = this.#cluster(cluster);
    if (!found.recovery.isUnfinished) return start(found);
    return found.recovery.undoUnfinished().then(() => start(found));
  }

  #refuseWhenClosing(): void {
    if (this.#close !== null) throw new Failure('CANCELLED', { action: 'start' });
  }

  #publish(): void {
    const clusters = [...this.#clusters.values()].map(({ state }) => state.value);
    const users = etcdUsers(clusters);
    if (!isDeepStrictEqual(users, this.#options.users.value)) this.#options.users.value = users;
    this.#state.value = { clusters, unreadable: this.#unreadable.map(({ state }) => state) };
  }
}
