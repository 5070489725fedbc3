import { BEFORE_RESET, type Checkpoint } from '@shared/contract/checkpoints';
import type {
  BuildOrder,
  BuiltCluster,
  ClusterFileReading,
  ClusterFileRef,
  OpenOrder,
} from '@shared/contract/cluster-files';
import type { Cluster, ClusterTuning, CreateCluster } from '@shared/contract/local';
import { etcdOfVersion } from '@shared/local/etcd-of-version';
import { Failure, isFailure } from '../base/failure';
import { clusterFilePath } from '../base/files/cluster-file-path';
import type { Sources } from '../sources/sources';
import type { Toolchain } from '../toolchain/toolchain';
import { summaryOf } from './blueprint';
import { fill, type FillNeeds } from './fill';
import { readOrigin, writeOrigin } from './origin';
import { type ClusterFile, readClusterFile, type ReadNeeds } from './read-file';

type Needs = FillNeeds &
  ReadNeeds & {
    readonly sources: Pick<Sources, 'open' | 'recognise'>;
    readonly toolchain: Pick<Toolchain, 'state' | 'rescan' | 'resolve'>;
    readonly checkpointsIn: (clusterFolder: string) => Promise<Checkpoint[]>;
  };

interface Order extends Omit<BuildOrder, 'path'> {
  /** The title of the drill that the cluster is for. */
  readonly drill?: string;
  /** What the drill needs. It replaces the file's settings, and adds to its flags. */
  readonly tuning?: Partial<ClusterTuning>;
  readonly minNodes?: number;
}

/** Builds local clusters from cluster files. The contract says what each call does. */
export class ClusterFiles {
  /** The latest `open` of each file. Calls take turns, so that two of them do not build two clusters. */
  readonly #opening = new Map<string, Promise<unknown>>();

  constructor(private readonly needs: Needs) {}

  async read(ref: ClusterFileRef): Promise<ClusterFileReading> {
    const { path, file, problems } = await readClusterFile(ref, this.needs);
    const built = this.clustersOf(ref.path).map((cluster) => this.#asBuilt(cluster, file));
    return { path, problems, built, summary: file && summaryOf(file.blueprint) };
  }

  clustersOf(typed: string): Cluster[] {
    const path = clusterFilePath(typed);
    return this.#all
      .filter(({ folder }) => readOrigin(folder)?.path === path)
      .sort((a, b) => a.createdAt.localeCompare(b.createdAt));
  }

  /** Returns the cluster's ID. */
  async build({ path, ...order }: Order & Pick<BuildOrder, 'path'>, signal: AbortSignal): Promise<string> {
    const file = await this.#usable(path === null ? null : { path }, order.env);
    const shape = await this.#check(file, order, signal);
    return this.#make({ ...shape, name: await this.#freeName(shape.name) }, file, order, null, signal);
  }

  open(order: OpenOrder, signal: AbortSignal): Promise<BuiltCluster> {
    const path = clusterFilePath(order.path);
    const open = () => this.#open({ ...order, path }, signal);
    const turn = (this.#opening.get(path) ?? Promise.resolve()).then(open, open).finally(() => {
      if (this.#opening.get(path) === turn) this.#opening.delete(path);
    });
    this.#opening.set(path, turn);
    return turn;
  }

  async #open(order: OpenOrder, signal: AbortSignal): Promise<BuiltCluster> {
    const { path, replaces } = order;
    const own = this.clustersOf(path);
    const meant = order.name === undefined ? own[0] : this.#named(order.name);
    const known = replaces === undefined ? meant : (this.#all.find(({ id }) => id === replaces) ?? meant);
    if (known && !own.includes(known)) throw new Failure('CLUSTER_NOT_FROM_FILE', { name: known.name, path });
    if (known && known.id !== replaces) {
      const built = this.#asBuilt(known, await this.#usable(order));
      if (built.state === 'half-built') throw new Failure('CLUSTER_HALF_BUILT', { name: known.name, path });
      return built;
    }

    const file = await this.#usable(order, order.env);
    const shape = await this.#check(file, order, signal);
    const holder = this.#named(shape.name);
    const name = holder ? (known?.name ?? (await this.#freeName(shape.name))) : shape.name;
    if (known) await this.#remove(known);
    const firstPort = known?.nodes[0]?.clientPort ?? null;
    const origin = order.uploadedAs === undefined ? path : null;
    const cluster = await this.#make({ ...shape, name, firstPort }, file, order, origin, signal);
    if (known?.keepRunning) await this.needs.clusters.setKeepRunning(cluster, true);
    if (known?.isShared) await this.needs.clusters.setShared(cluster, true);
    return { cluster, name, state: 'current' };
  }

  /** Finds out, before anything is made or deleted, whether the etcd exists and the imports can be read. */
  async #check({ blueprint, seeds }: ClusterFile, order: Order, signal: AbortSignal): Promise<CreateCluster> {
    const { sources, toolchain, checkTuning } = this.needs;
    const { name = blueprint.name, security = blueprint.security } = order;
    const size = order.nodes ?? Math.max(blueprint.nodes, order.minNodes ?? 1);
    const extraFlags = [...blueprint.tuning.extraFlags, ...(order.tuning?.extraFlags ?? [])];
    const tuning = { ...blueprint.tuning, ...order.tuning, extraFlags };
    checkTuning(tuning, size, security);
    const etcd = await toolchain.resolve(order.etcdPath ?? (await this.#installed(blueprint.etcd)));
    for (const seed of seeds) if ('source' in seed) await (await sources.open(seed.source, signal)).dispose();
    signal.throwIfAborted();
    return { name, size, security, tuning, etcdPath: etcd.path, firstPort: null };
  }

  /** The path of an etcd of that version; null for the default one. Throws ETCD_MISSING. */
  async #installed(version: string | null): Promise<string | null> {
    if (version === null) return null;
    await this.needs.toolchain.rescan();
    const chosen = etcdOfVersion(this.needs.toolchain.state.value, version);
    if (chosen && 'path' in chosen) return chosen.path;
    throw new Failure('ETCD_MISSING', { version });
  }

  async #remove({ id, name, folder }: Cluster): Promise<void> {
    const saved = await this.needs.checkpointsIn(folder);
    const checkpoints = saved.map((each) => each.name).filter((each) => each !== BEFORE_RESET);
    if (checkpoints.length > 0) throw new Failure('CLUSTER_HAS_CHECKPOINTS', { name, checkpoints });
    await this.needs.clusters.remove(id, name);
  }

  /** `origin` is the path that the cluster remembers. */
  async #make(
    shape: CreateCluster,
    file: ClusterFile,
    { env, drill }: Order,
    origin: string | null,
    signal: AbortSignal,
  ): Promise<string> {
    const { clusters } = this.needs;
    const id = await clusters.create(shape, drill).catch((error: unknown) => {
      // The ports of the cluster that it replaces may not be enough for more nodes.
      if (shape.firstPort === null || !isFailure(error) || error.code !== 'PORT_TAKEN') throw error;
      return clusters.create({ ...shape, firstPort: null }, drill);
    });
    const note = (digest: string | null) =>
      origin !== null && writeOrigin(clusters.folderOf(id, null), { path: origin, digest });
    try {
      note(null);
      await fill(id, file, env, this.needs, signal);
      note(file.digest);
      return id;
    } catch (error) {
      // If it cannot be deleted, it stays marked as half built.
      await clusters.remove(id, shape.name).catch(() => undefined);
      throw error;
    }
  }

  async #usable(ref: ClusterFileRef | null, env?: Order['env']): Promise<ClusterFile> {
    const { path, file, problems } = await readClusterFile(ref, this.needs, env);
    if (!file) throw new Failure('CLUSTER_FILE_INVALID', { path, problems });
    return file;
  }

  #asBuilt({ id, name, folder }: Cluster, file: ClusterFile | null): BuiltCluster {
    const digest = readOrigin(folder)?.digest;
    if (!digest) return { cluster: id, name, state: 'half-built' };
    return { cluster: id, name, state: digest === file?.digest ? 'current' : 'changed' };
  }

  async #freeName(name: string): Promise<string> {
    return this.#named(name) ? (await this.needs.clusters.suggest(1, name)).name : name;
  }

  #named(name: string): Cluster | undefined {
    return this.#all.find((cluster) => cluster.name.toLowerCase() === name.toLowerCase());
  }

  get #all(): readonly Cluster[] {
    return this.needs.clusters.state.value.clusters;
  }
}
