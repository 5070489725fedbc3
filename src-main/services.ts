import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { connectionColours } from '@shared/contract/connections';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { EngineInfo } from './app/area';
import type { HostCapabilities } from './base/host/capabilities';
import type { DisposableStore } from './base/lifecycle';
import { derived, LiveValue } from './base/live';
import type { Log } from './base/log';
import { PerConnection } from './base/per-connection';
import { DirectWrites } from './changes/direct-writes';
import { Journal } from './changes/journal/journal';
import { Plans } from './changes/plans';
import { CheckpointFolder } from './checkpoints/checkpoint-folder';
import { ClusterFiles } from './cluster-files/cluster-files';
import type { ChangeWriter } from './changes/writer';
import { Clients } from './clients/clients';
import { Connections, type LocalConnections } from './connections/connections';
import { type Etcdctl, etcdctlFor } from './connections/etcdctl-choice';
import { RemoteConnections } from './connections/remotes';
import { namespaceOf } from './etcd/client/credentials';
import { launchLookupsWith } from './etcd/client/dials/lookups';
import { CommandLog } from './etcdctl/command-log';
import { Jobs } from './jobs/jobs';
import { UnfinishedJobs } from './jobs/unfinished-jobs';
import { ClusterClients } from './local/cluster-clients';
import { LocalClusters } from './local/local-clusters';
import { checkTuning } from './local/record/tuning';
import { isAlive } from './local/relay/is-alive';
import { localShells } from './local/shell';
import { Metrics } from './metrics/metrics';
import { Backups } from './backups/backups';
import { Usages } from './usage/usages';
import { Patterns } from './patterns/patterns';
import type { SettingsStore } from './settings/settings';
import { Sources } from './sources/sources';
import { Storage } from './storage/storage';
import { Recordings } from './timeline/recordings';
import { Timelines } from './timeline/timelines';
import { Toolchain } from './toolchain/toolchain';
import { Bindings } from './values/schemas/bindings';
import { Values } from './values/values';
import { openWorkloads, type Workloads } from './workload/workloads';

export interface ServicesOptions {
  /** A folder that only this process uses: see `openDataFolder`. */
  readonly dataFolder: string;
  /** The settings in that folder; a host may need them before the engine is up. */
  readonly settings: SettingsStore;
  readonly host: HostCapabilities;
  readonly log: Log;
  /** Where to search for etcd; the process's own PATH by default. */
  readonly path?: string;
}

/** The services that all areas share. An area takes the ones it needs and never imports another area. */
export interface EngineServices extends ServicesOptions {
  readonly info: EngineInfo;
  /** Runs the long jobs of every area. */
  readonly jobs: Jobs;
  readonly toolchain: Toolchain;
  readonly clusters: LocalClusters;
  /** Builds local clusters from files. */
  readonly clusterFiles: ClusterFiles;
  readonly remotes: RemoteConnections;
  /** Connections to local and remote clusters alike. */
  readonly connections: Connections;
  readonly values: Values;
  readonly bindings: Bindings;
  readonly sources: Sources;
  /** The user's own changes of keys, and the way to write some without a plan. */
  readonly journal: Journal;
  readonly changes: ChangeWriter;
  readonly timelines: Timelines;
  readonly recordings: Recordings;
  readonly workloads: Workloads;
  readonly patterns: PerConnection<Patterns>;
  readonly metrics: Metrics;
  readonly storage: Storage;
  /** Saves verified snapshots, and lists them. */
  readonly backups: Backups;
  readonly usage: Usages;
  /** The programs that are connected to local clusters. */
  readonly clients: Clients;
  /** Records the actions of the windows. */
  readonly commands: CommandLog;
}

/** Opens the services, and adds each one to `parts` as soon as it is open. */
export async function openServices(
  options: ServicesOptions,
  parts: DisposableStore,
): Promise<EngineServices> {
  const { dataFolder, settings, host, log } = options;
  const { launcher } = host;
  launchLookupsWith(launcher);
  const etcdPaths = new LiveValue<readonly string[]>(settings.state.value.etcdPaths);
  parts.add(
    settings.state.onChange(() => {
      const now = settings.state.value.etcdPaths;
      if (!isDeepStrictEqual(now, etcdPaths.value)) etcdPaths.value = now;
    }),
  );
  const users = new LiveValue<ReadonlyMap<string, readonly string[]>>(new Map());
  const refreshMs = () => settings.state.value.refreshMs;
  const jobs = parts.add(new Jobs({ log, unfinished: new UnfinishedJobs(dataFolder, log) }));
  const toolchain = parts.add(
    await Toolchain.open({
      folder: join(dataFolder, 'etcd'),
      etcdPaths,
      mirror: derived(settings.state, ({ mirror }) => mirror),
      path: options.path ?? process.env['PATH'] ?? '',
      users,
      jobs,
      log,
    }),
  );
  const folder = join(dataFolder, 'clusters');
  const commands = new CommandLog({
    endpointsOf: (id) => remotes.recordOf(id)?.endpoints,
    namespaceOf: (id) => namespaceOf(remotes.recordOf(id)?.namespace ?? ''),
  });
  const savedColours = (): readonly number[] =>
    remotes.state.value.connections.map(({ colour }) => connectionColours.indexOf(colour));
  const clusters = parts.add(
    await LocalClusters.open({ folder, toolchain, users, refreshMs, savedColours, launcher, commands, log }),
  );
  const clients = parts.add(new ClusterClients(clusters, log));
  const remotes = parts.add(
    new RemoteConnections({
      dataFolder,
      secrets: host.secrets,
      intervalMs: refreshMs,
      etcdctl: (version) => installedEtcdctl(toolchain, version),
      log,
    }),
  );
  const connections = new Connections(localConnections(clusters, clients, toolchain), remotes);
  const bindings = new Bindings(dataFolder, (to) => connections.has(to), log);
  // A backup is decoded with the schemas of its cluster.
  const messageOf = (to: ConnectionRef, key: Uint8Array) =>
    bindings.messageOf(to, key) ?? bindings.messageOf(connections.backupOf(to) ?? to, key);
  const sources = parts.add(await Sources.open(join(dataFolder, 'transfer'), connections));
  const journal = parts.add(new Journal(join(dataFolder, 'changes'), log));
  const changes = new DirectWrites(journal, (to) => connections.client(to));
  const plans = parts.add(new Plans({ connections, sources, journal, jobs, commands, log }));
  const clusterFiles = new ClusterFiles({
    clusters,
    connections,
    sources,
    plans,
    jobs,
    toolchain,
    checkTuning,
    checkpointsIn: (clusterFolder) => new CheckpointFolder(clusterFolder).list(),
  });
  const timelines = parts.add(new Timelines(clusters, connections));
  const metrics = parts.add(new Metrics(connections, (id) => remotes.recordOf(id)?.metricsUrls));
  const backups = new Backups({ dataFolder, connections, clusters, remotes, jobs, commands, log });
  const usage = parts.add(new Usages({ connections, sources, jobs, log }));
  const storage = parts.add(new Storage({ connections, clusters, metrics, usage, jobs, commands, log }));
  return {
    ...options,
    info: appInfo(options),
    jobs,
    toolchain,
    clusters,
    clusterFiles,
    remotes,
    connections,
    values: parts.add(new Values({ launcher, messageOf })),
    bindings,
    sources,
    journal,
    changes,
    timelines,
    workloads: parts.add(openWorkloads({ ...options, connections, clusters, timelines })),
    patterns: parts.add(
      new PerConnection((to) => new Patterns(to, { ...options, connections, timelines }), Infinity),
    ),
    recordings: parts.add(new Recordings(join(dataFolder, 'recordings'), timelines)),
    metrics,
    storage,
    backups,
    usage,
    clients: parts.add(new Clients({ clusters, etcdClient: (id) => clients.client(id), isAlive, log })),
    commands,
  };
}

function appInfo({ host, dataFolder }: ServicesOptions): EngineInfo {
  return {
    host: host.kind,
    version: host.version,
    platform: process.platform,
    dataFolder,
    canOpenFolders: host.openFolder !== null,
    canPickFiles: host.pickFile !== null,
    terminal: host.terminal,
    engine: randomUUID(),
  };
}

/** The local clusters as connections. */
function localConnections(
  clusters: LocalClusters,
  clients: ClusterClients,
  toolchain: Toolchain,
): LocalConnections {
  const shellFor = localShells(clusters.state, toolchain, (cluster) => clusters.protection(cluster).user);
  return {
    has: (cluster) => clusters.state.value.clusters.some(({ id }) => id === cluster),
    client: (cluster) => clients.client(cluster),
    members: (cluster) => clusters.observer(cluster),
    spec: (cluster) => clients.spec(cluster),
    shell: (cluster, member) => shellFor({ kind: 'local', cluster }, member),
  };
}

/**
 * The etcdctl that matches a cluster's version (see `etcdctlFor`); when the version is unknown, the one that a new
 * local cluster would use.
 */
async function installedEtcdctl(toolchain: Toolchain, version: string | null): Promise<Etcdctl | null> {
  const installs = toolchain.state.value.installs.flatMap(({ path, version: own, etcdctl, problem }) =>
    own !== null && etcdctl !== null && problem === null ? [{ path, version: own }] : [],
  );
  const chosen = version === null ? null : etcdctlFor(installs, version);
  const found = await toolchain.resolve(chosen?.path ?? null).catch(() => null);
  return found?.etcdctl ? { path: found.etcdctl, version: found.version } : null;
}
