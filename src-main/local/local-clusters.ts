import type { LinkFault } from '@shared/contract/links';
import type {
  Cluster,
  ClustersState,
  ClusterTuning,
  CreateCluster,
  KeptFolder,
  LinkedFolder,
  NodeDatabase,
  SavedEntry,
  SnapshotFile,
} from '@shared/contract/local';
import { Failure } from '../base/failure';
import { withHome } from '../base/files/typed-path';
import type { Disposable } from '../base/lifecycle';
import type { Live } from '../base/live';
import type { JobHandle } from '../jobs/jobs';
import type { NodeLog } from '../logs/node-log';
import type { MemberObserver } from '../members/observer';
import type { LocalCluster } from './cluster/cluster';
import { restartInTurn } from './cluster/restart-in-turn';
import { linkedFolders } from './data/linked-folders';
import type { DataFaults } from './membership/data-faults';
import { checkTuning, refuseSharedPort } from './record/tuning';
import { asChosen } from './cluster/own-etcd';
import { cloneCluster, type CloneOrder } from './recovery/clone';
import { databasesOf, savedEntriesOf } from './recovery/databases';
import { keptFoldersOf } from './recovery/kept-data';
import type { ClientFault, ClientTrouble, TrafficReport } from './relay/traffic/report';
import type { Protection } from './security/protection';
import type { User } from './security/user-file';
import { startUpgrade, type UpgradeOptions } from './upgrade/upgrade-job';
import { Registry, type RegistryOptions } from './registry';

/** The clusters of this app: real etcd processes on this machine, which it starts, watches and ends. */
export class LocalClusters implements Disposable {
  readonly #registry: Registry;

  private constructor(registry: Registry) {
    this.#registry = registry;
  }

  /** See `Registry`, also for the next five. */
  static async open(options: RegistryOptions): Promise<LocalClusters> {
    return new LocalClusters(await Registry.open(options));
  }

  get state(): Live<ClustersState> {
    return this.#registry.state;
  }

  get ending(): readonly Cluster[] {
    return this.#registry.ending;
  }

  suggest(size: number, stem = 'demo'): ReturnType<Registry['suggest']> {
    return this.#registry.suggest(size, stem);
  }

  reload(): Promise<number> {
    return this.#registry.reload();
  }

  stopUnreadable(folder: string): Promise<void> {
    return this.#registry.stopUnreadable(folder);
  }

  /** The observer of a cluster's members. Throws NOT_FOUND. */
  observer(cluster: string): MemberObserver {
    return this.#cluster(cluster).watch.observer;
  }

  /** The certificates and the user of a cluster. Throws NOT_FOUND. */
  protection(cluster: string): Protection {
    return this.#cluster(cluster).protection;
  }

  /** See `Protection.setUser`. */
  setUser(cluster: string, user: User): void {
    this.protection(cluster).setUser(user);
  }

  /** The log of a node. Throws NOT_FOUND. */
  log(cluster: string, node: string): NodeLog {
    const found = this.#cluster(cluster);
    return found.watch.log(found.node(node));
  }

  /** The folder of a node, or of the cluster (`node` null). Throws NOT_FOUND. */
  folderOf(cluster: string, node: string | null): string {
    const found = this.#cluster(cluster);
    return node === null ? this.#registry.folderOf(found) : found.node(node).folder;
  }

  /**
   * Creates a cluster and starts it; returns its ID once its processes are spawned. If no node could be started,
   * throws the failure and leaves nothing behind; if some could, the others are shown as failed. `drill` is the title of the drill that it is for.
   */
  async create(input: CreateCluster, drill?: string): Promise<string> {
    this.#registry.refuseWhenClosing();
    checkTuning(input.tuning, input.size, input.security);
    const etcd = await this.#registry.resolve(input.etcdPath);
    const cluster = await this.#registry.oneByOne(() => this.#registry.make(input, etcd, drill));
    const failures = await cluster.startNew();
    const [failure] = failures;
    if (failure && failures.length === cluster.nodes.length) {
      // If it cannot be deleted, it is shown with the same failure.
      await this.#registry.delete(cluster).catch(() => undefined);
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

  /** The folders of a cluster that are links: deleting it leaves what they lead to. Throws NOT_FOUND. */
  linkedFolders(id: string): Promise<LinkedFolder[]> {
    const cluster = this.#cluster(id);
    const nodes = cluster.nodes.flatMap(({ folder, dataFolder }) => [folder, dataFolder]);
    return linkedFolders([this.#registry.folderOf(cluster), ...nodes]);
  }

  /** Stops a cluster and deletes everything of it, except what `linkedFolders` lead to. Throws NAME_MISMATCH. */
  async remove(id: string, typedName: string): Promise<void> {
    const cluster = this.#cluster(id);
    if (typedName !== cluster.name) {
      throw new Failure('NAME_MISMATCH', { expected: cluster.name, typed: typedName });
    }
    await this.#registry.delete(cluster);
  }

  /** Throws NAME_TAKEN. */
  async rename(id: string, name: string): Promise<void> {
    const cluster = this.#cluster(id);
    this.#registry.takenNames(id).refuse(name);
    await cluster.change({ name, drill: undefined });
  }

  /** Creates a cluster of the same shape without the data; see `create`. */
  async duplicate(id: string, name: string): Promise<string> {
    const { etcd, tuning, nodes, security } = this.#cluster(id).record;
    refuseSharedPort(tuning);
    return this.create({ name, size: nodes.length, etcdPath: etcd.path, tuning, firstPort: null, security });
  }

  /** See `cloneCluster`. */
  clone(order: CloneOrder): Promise<string> {
    return cloneCluster(order, this.#registry);
  }

  async setKeepRunning(cluster: string, keepRunning: boolean): Promise<void> {
    await this.#cluster(cluster).change({ keepRunning, drill: undefined });
  }

  /** Lets other users connect, or shuts them out and closes their connections. Restarts no node. */
  async setShared(id: string, isShared: boolean): Promise<void> {
    const cluster = this.#cluster(id);
    await cluster.change({ isShared }).finally(() => cluster.links.update());
  }

  /**
   * Selects another etcd for a stopped cluster. `version` is the one that the user saw at that path. Throws BUSY, CLUSTER_RUNNING,
   * ETCD_DOWNGRADE, ETCD_REPLACED, and as `create` for the path.
   */
  async setEtcd(id: string, etcdPath: string, version?: string): Promise<void> {
    const cluster = this.#cluster(id);
    const etcd = await this.#registry.resolve(etcdPath);
    await cluster.setEtcd(asChosen(etcd, version ?? etcd.version));
  }

  /** As `setEtcd`, for a cluster that goes on serving; see `startUpgrade`. */
  async rollEtcd(
    id: string,
    { etcdPath, version }: { readonly etcdPath: string; readonly version: string },
    options: UpgradeOptions,
  ): Promise<JobHandle<'rollEtcd'>> {
    const etcd = asChosen(await this.#registry.resolve(etcdPath), version);
    this.#registry.refuseWhenClosing();
    return startUpgrade(this.#cluster(id), etcd, options);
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
      isStopping: () => cluster.state.value.busy !== null || this.#registry.isClosing,
    });
  }

  /** Adds a node to a running cluster, and starts it; returns its name. See `Membership`, also for the next five. */
  async addNode(cluster: string, votes: boolean): Promise<string> {
    this.#registry.refuseWhenClosing();
    refuseSharedPort(this.#cluster(cluster).record.tuning);
    return this.#registry.oneByOne(() => this.#cluster(cluster).membership.add(votes));
  }

  async removeNode(id: string, node: string): Promise<void> {
    const cluster = this.#cluster(id);
    await cluster.membership.remove(cluster.node(node));
  }

  async replaceNode(id: string, node: string): Promise<void> {
    this.#registry.refuseWhenClosing();
    const cluster = this.#cluster(id);
    await cluster.membership.replace(cluster.node(node));
  }

  async moveNode(id: string, node: string, port: number): Promise<void> {
    this.#registry.refuseWhenClosing();
    const cluster = this.#cluster(id);
    await this.#registry.oneByOne(() => cluster.membership.move(cluster.node(node), port));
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
    this.#registry.refuseWhenClosing();
    const found = this.#cluster(cluster);
    await found.dataFaults[fault](found.node(node));
  }

  /** See `Recovery`, also for the next three. */
  async recoverFrom(id: string, node: string): Promise<void> {
    this.#registry.refuseWhenClosing();
    const cluster = this.#cluster(id);
    await cluster.recovery.fromNode(cluster.node(node));
  }

  lookAtSnapshot(cluster: string, file: string, signal?: AbortSignal): Promise<SnapshotFile> {
    return this.#cluster(cluster).recovery.look(withHome(file), signal);
  }

  async restore(cluster: string, file: string, fingerprint?: string): Promise<void> {
    this.#registry.refuseWhenClosing();
    await this.#cluster(cluster).recovery.fromSnapshot(withHome(file), fingerprint);
  }

  async resetTo(cluster: string, file: string): Promise<void> {
    this.#registry.refuseWhenClosing();
    await this.#cluster(cluster).recovery.fromCheckpoint(file);
  }

  /** See `databasesOf`. Throws NOT_FOUND. */
  databases(cluster: string): Promise<NodeDatabase[]> {
    return databasesOf(this.#cluster(cluster).nodes);
  }

  /** See `keptFoldersOf`. Throws NOT_FOUND. */
  keptFolders(cluster: string): Promise<KeptFolder[]> {
    return keptFoldersOf(this.#cluster(cluster).nodes);
  }

  async deleteKept(cluster: string, node: string, folder: string): Promise<void> {
    await this.#cluster(cluster).deleteKept(node, folder);
  }

  /** See `savedEntriesOf`. Throws NOT_FOUND. */
  savedEntries(cluster: string): Promise<SavedEntry[]> {
    return savedEntriesOf(this.#cluster(cluster).nodes);
  }

  /** Disturbs the links of a cluster; returns the ID of the fault. Throws NOT_FOUND, NODE_UNPROTECTED. */
  disturb(cluster: string, fault: LinkFault): Promise<string> {
    return this.#cluster(cluster).links.disturb(fault);
  }

  /** Ends one fault, or all (null). */
  async heal(cluster: string, id: string | null): Promise<void> {
    await this.#cluster(cluster).links.heal(id);
  }

  /** Closes the connections between two nodes once. Throws NOT_FOUND, NODE_UNPROTECTED. */
  async dropLink(cluster: string, [one, other]: readonly [string, string]): Promise<void> {
    await this.#cluster(cluster).links.drop(one, other);
  }

  /** Reports what the clients do, four times a second, also while the cluster is stopped. Throws NOT_FOUND, as the next four. */
  followTraffic(cluster: string, listener: (report: TrafficReport) => void): Disposable {
    return this.#cluster(cluster).links.followTraffic(listener);
  }

  clientFaults(cluster: string): Live<readonly ClientFault[]> {
    return this.#cluster(cluster).links.clientFaults;
  }

  /** See `ClientOrder`, also for the next two. */
  async disturbClient(cluster: string, pid: number, trouble: ClientTrouble): Promise<void> {
    await this.#cluster(cluster).links.orderForClient({ kind: 'disturb', pid, trouble });
  }

  async healClient(cluster: string, pid: number | null): Promise<void> {
    await this.#cluster(cluster).links.orderForClient({ kind: 'heal', pid });
  }

  async resetClient(cluster: string, pid: number): Promise<void> {
    await this.#cluster(cluster).links.orderForClient({ kind: 'reset', pid });
  }

  /** See `Registry.close`. */
  close(): Promise<void> {
    return this.#registry.close();
  }

  /** See `Registry.leave`. */
  leave(): Promise<void> {
    return this.#registry.leave();
  }

  dispose(): Promise<void> {
    return this.close();
  }

  #cluster(id: string): LocalCluster {
    return this.#registry.get(id);
  }

  /**
   * Starts nodes of a cluster: at once, so that whatever is asked for next finds them busy, unless their data has to be put back
   * first. Throws CANCELLED while the app closes, and NOT_FOUND.
   */
  #starting(cluster: string, start: (found: LocalCluster) => Promise<void>): Promise<void> {
    this.#registry.refuseWhenClosing();
    const found = this.#cluster(cluster);
    if (!found.recovery.isUnfinished) return start(found);
    return found.recovery.undoUnfinished().then(() => start(found));
  }
}
