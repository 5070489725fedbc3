import { isDeepStrictEqual } from 'node:util';
import { realpath } from 'node:fs/promises';
import { colourNumber, freeColours } from '@shared/connection-colour';
import type { Cluster, ClustersState, CreateCluster } from '@shared/contract/local';
import { isRunning } from '@shared/local/running';
import { errorText, Failure, isFailure } from '../base/failure';
import type { Live } from '../base/live';
import { LiveValue, pause } from '../base/live';
import type { Log } from '../base/log';
import type { Launcher } from '../base/programs/launcher';
import type { Recorder } from '../base/etcdctl/recorder';
import { LocalCluster } from './cluster/cluster';
import { newCluster } from './cluster/new-cluster';
import { findPorts, firstPort } from './process/ports';
import type { ProcessEntry } from './process/process-entry';
import type { ProcessTable } from './process/process-table';
import { systemProcesses } from './process/system-processes';
import type { ClusterRecord } from './record/record';
import { TakenNames } from './record/names';
import { portsOf } from './record/ports-of';
import type { ReadRecords } from './record/record-store';
import { RecordStore } from './record/record-store';
import { Supervisor } from './cluster/supervisor';
import { etcdUsers, withLocatedEtcd } from './cluster/own-etcd';
import { refusalOfOutdated } from './cluster/outdated-record';
import { ownProcesses } from './cluster/own-processes';
import { type UnreadableCluster, unreadableNow } from './cluster/unreadable-cluster';

export interface RegistryOptions {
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
  /** The colours of the saved connections, as numbers in `connectionColours`. A new cluster avoids them. */
  readonly savedColours?: () => readonly number[];
  readonly commands: Recorder;
  readonly log: Log;
  /** Starts the clusters' relays. */
  readonly launcher: Launcher;
  /** The system's table by default. */
  readonly table?: ProcessTable;
}

/** Members that serve answer within this time, so that clusters are shown right from the start. Milliseconds. */
const FIRST_ANSWERS_MS = 300;

/** Which local clusters exist, and the names and ports that they take. Reads, adds, deletes and closes them. */
export class Registry {
  readonly #options: RegistryOptions;
  readonly #table: ProcessTable;
  readonly #store: RecordStore;
  #unreadable: readonly UnreadableCluster[] = [];
  readonly #clusters = new Map<string, LocalCluster>();
  readonly #state: LiveValue<ClustersState>;
  readonly #supervisor: Supervisor;
  #creation: Promise<unknown> = Promise.resolve();
  #close: Promise<void> | null = null;
  #isLeaving = false;

  private constructor(options: RegistryOptions, store: RecordStore) {
    this.#options = options;
    this.#table = options.table ?? systemProcesses();
    this.#store = store;
    this.#state = new LiveValue<ClustersState>({ clusters: [], unreadable: [] });
    const all = () => [...this.#clusters.values(), ...this.#unreadable];
    this.#supervisor = new Supervisor(this.#table, all, options.log);
  }

  /**
   * Reads the clusters' records, and adopts nodes that an earlier app left running, on purpose or because it was
   * killed. Throws DISK_FULL or NOT_PERMITTED when the folder cannot be created.
   */
  static async open(options: RegistryOptions): Promise<Registry> {
    const store = await RecordStore.open(options.folder);
    const read = await store.readAll();
    const clusters = new Registry(options, store);
    if (read.records.length + read.unreadable.length > 0) await clusters.#adopt(read);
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

  get isClosing(): boolean {
    return this.#close !== null;
  }

  /** Throws NOT_FOUND. */
  get(id: string): LocalCluster {
    const found = this.#clusters.get(id);
    if (!found) throw new Failure('NOT_FOUND', { what: 'cluster', name: id });
    return found;
  }

  folderOf({ id }: LocalCluster): string {
    return this.#store.folderOf(id);
  }

  /** An unused name, and the first of the ports that a cluster of `size` would get; null when none are free. */
  async suggest(size: number, stem: string): Promise<{ name: string; firstPort: number | null }> {
    const name = this.takenNames().numbered(stem);
    const first = await findPorts(firstPort(), { count: 2 * size, reserved: this.#reserved() }).catch(
      () => null,
    );
    return { name, firstPort: first };
  }

  /** Also those of unreadable clusters, which come back once they are repaired. */
  takenNames(but?: string): TakenNames {
    const others = [...this.#clusters.values()].filter(({ id }) => id !== but);
    return new TakenNames([...others, ...this.#unreadable]);
  }

  /** Throws as the toolchain does, but NOT_FOUND for a missing `path`: other etcds may still be there. */
  async resolve(path: string | null): Promise<ClusterRecord['etcd']> {
    const found = await this.#options.toolchain.resolve(path).catch((error: unknown) => {
      if (path === null || !isFailure(error) || error.code !== 'ETCD_MISSING') throw error;
      throw new Failure('NOT_FOUND', { what: 'etcd', name: path }, { cause: error });
    });
    const executable = await realpath(found.path).catch(() => found.path);
    return { path: found.path, version: found.version, executable };
  }

  /** Saves a new cluster, but does not start it. Call this inside `oneByOne`. Throws CANCELLED, NAME_TAKEN, and as `newCluster`. */
  async make(input: CreateCluster, etcd: ClusterRecord['etcd'], drill?: string): Promise<LocalCluster> {
    this.refuseWhenClosing();
    this.takenNames().refuse(input.name);
    const colours = freeColours(
      this.#options.savedColours?.() ?? [],
      [...this.#clusters.keys()].map(colourNumber),
    );
    const record: ClusterRecord = {
      ...(await newCluster(input, etcd, this.#reserved(), colours)),
      drill: drill === undefined ? undefined : { title: drill, isOver: false },
    };
    try {
      await this.#store.write(record);
    } catch (error) {
      // What cannot be written can often not be deleted, either; the first failure is the one to tell.
      await this.#store.remove(record.id).catch(() => undefined);
      throw error;
    }
    return this.#add(record);
  }

  /** Stops a cluster and deletes its folder. Throws as `LocalCluster.delete`. */
  async delete(cluster: LocalCluster): Promise<void> {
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

  /**
   * Reads the records again, and adds the clusters that were repaired or put back. Returns how many records still cannot
   * be used. Throws as `fileFailure` when the folder cannot be read.
   */
  async reload(): Promise<number> {
    this.refuseWhenClosing();
    return this.oneByOne(async () => {
      // One that is deleted meanwhile must not come back.
      const known = new Set(this.#clusters.keys());
      const { records, unreadable } = await this.#store.readAll();
      await this.#adopt({ records: records.filter(({ id }) => !known.has(id)), unreadable });
      return this.#unreadable.filter(({ state }) => state.problem.kind !== 'gone').length;
    });
  }

  /** Stops what runs of a cluster whose record cannot be used, by its folder. Throws NOT_FOUND, NODE_NOT_ENDED. */
  async stopUnreadable(folder: string): Promise<void> {
    await this.oneByOne(async () => {
      const found = this.#unreadable.find((each) => each.folder === folder);
      if (!found) throw new Failure('NOT_FOUND', { what: 'cluster', name: folder });
      await found.stop();
    });
  }

  /**
   * Two clusters created at once must not choose the same name or ports, and records are read while none is half written
   * and none of their processes is being stopped.
   */
  oneByOne<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#creation.then(work);
    // Without its result, which would keep a deleted cluster and its logs in memory.
    this.#creation = Promise.allSettled([result]).then(() => undefined);
    return result;
  }

  /** Throws CANCELLED while the app closes. */
  refuseWhenClosing(): void {
    if (this.#close !== null) throw new Failure('CANCELLED', { action: 'start' });
  }

  /** Stops, within 5 s, all clusters that are not set to keep running, and disposes of the others. */
  close(): Promise<void> {
    this.#close ??= this.#closeAll();
    return this.#close;
  }

  /** As `close`, but leaves every cluster running, with its relay and its faults. Changes nothing after `close`. */
  leave(): Promise<void> {
    this.#isLeaving ||= this.#close === null;
    return this.close();
  }

  async #adopt({ records, unreadable }: ReadRecords): Promise<void> {
    const locate = async (path: string) => (await this.#options.toolchain.locate?.(path)) ?? path;
    const located = await Promise.all(records.map((record) => withLocatedEtcd(record, locate)));
    const processes = await this.#processes();
    const around = { table: this.#table, changed: () => this.#publish() };
    const usable: ClusterRecord[] = [];
    const refused = [...unreadable];
    for (const record of located) {
      const folder = this.#store.folderOf(record.id);
      const refusal = refusalOfOutdated(record, folder, ownProcesses(folder, processes, this.#table));
      if (refusal) refused.push(refusal);
      else usable.push(record);
    }
    this.#unreadable = unreadableNow(this.#unreadable, refused, processes, around);
    this.#publish();
    for (const record of usable) {
      // Another cluster may have got its name while its record was away.
      const isTaken = new TakenNames(this.#clusters.values()).has(record.name);
      const all = new TakenNames([...this.#clusters.values(), ...this.#unreadable, ...usable]);
      const name = isTaken ? all.numbered(record.name, 2) : record.name;
      const drill = record.drill && { ...record.drill, isOver: true };
      this.#add({ ...record, name, drill }).adopt(processes);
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

  #add(record: ClusterRecord): LocalCluster {
    const cluster = new LocalCluster(record, {
      folder: this.#store.folderOf(record.id),
      write: (changed) => this.#store.write(changed),
      resolve: (path) => this.resolve(path),
      reserved: () => this.#reserved(({ id }) => id !== record.id),
      inUse: () => this.#portsOf(({ id, nodes }) => id !== record.id && nodes.some(({ lives }) => lives)),
      closing: () => this.#close !== null,
      leaving: () => this.#isLeaving,
      did: (command) => {
        const connection = { kind: 'local', cluster: record.id } as const;
        this.#options.commands.record({ connection, area: 'members', command }, null);
      },
      launcher: this.#options.launcher,
      table: this.#table,
      refreshMs: this.#options.refreshMs,
      log: this.#options.log,
    });
    this.#clusters.set(record.id, cluster);
    cluster.state.onChange(() => this.#publish());
    this.#publish();
    return cluster;
  }

  async #closeAll(): Promise<void> {
    const all = [...this.#clusters.values(), ...(this.#isLeaving ? [] : this.#unreadable)];
    const ends = await Promise.allSettled(all.map((cluster) => cluster.close()));
    await this.#supervisor.dispose();
    for (const end of ends) if (end.status === 'rejected') throw end.reason;
  }

  /** The ports that no new node may get: `#portsOf`, and those of unreadable clusters. */
  #reserved(counts: (cluster: LocalCluster) => boolean = () => true): ReadonlyMap<number, string> {
    return new Map([...this.#unreadable.flatMap(({ ports }) => ports), ...this.#portsOf(counts)]);
  }

  /** The names of our clusters by the ports they reserve; only of those that `counts` accepts. */
  #portsOf(counts: (cluster: LocalCluster) => boolean): ReadonlyMap<number, string> {
    return new Map([...this.#clusters.values()].filter(counts).flatMap(({ record }) => [...portsOf(record)]));
  }

  #publish(): void {
    const clusters = [...this.#clusters.values()].map(({ state }) => state.value);
    const users = etcdUsers(clusters);
    if (!isDeepStrictEqual(users, this.#options.users.value)) this.#options.users.value = users;
    this.#state.value = { clusters, unreadable: this.#unreadable.map(({ state }) => state) };
  }
}
