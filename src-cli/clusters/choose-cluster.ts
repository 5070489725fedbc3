import type { Cluster } from '@shared/contract/local';
import { lastCopies } from '@shared/local/losing-data';
import { isRunning } from '@shared/local/running';
import type { EngineClient } from '../../src-main/control/client';
import type { Invocation } from '../frame/action';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';
import { clustersOf, current } from './live';
import { type Project, projectHere } from './project';

const { choose, file } = texts.clusters;

export interface ClusterOptions {
  readonly name?: string;
}

/** Names are unique whatever their case. */
export function named<T extends { readonly name: string }>(all: readonly T[], name: string): T | undefined {
  return all.find((each) => each.name.toLowerCase() === name.trim().toLowerCase());
}

/** The cluster that has all of these endpoints. A stopped one may have the ports of one that runs. */
export function clusterAt(all: readonly Cluster[], endpoints: readonly string[]): Cluster | undefined {
  const has = ({ nodes }: Cluster, endpoint: string) => nodes.some(({ clientUrl }) => clientUrl === endpoint);
  const found = all.filter(
    (cluster) => endpoints.length > 0 && endpoints.every((each) => has(cluster, each)),
  );
  return found.find(isRunning) ?? found[0];
}

/** The cluster for which `quorate env` has set up this shell. */
export function clusterOfShell(all: readonly Cluster[], env: NodeJS.ProcessEnv): Cluster | undefined {
  return clusterAt(all, env['ETCDCTL_ENDPOINTS']?.split(',') ?? []);
}

/**
 * The cluster with that name. Without a name, it is the shell's, and then the project's. Outside a project it is the only
 * one that runs, or the only one of all while none runs.
 */
export function chooseCluster(
  all: readonly Cluster[],
  name: string | undefined,
  env: NodeJS.ProcessEnv = process.env,
  project: Project | null = null,
): Cluster {
  const next = all.length > 0 ? choose.choices(namesOf(all)) : choose.noneNext;
  if (name !== undefined) {
    const found = named(all, name);
    if (!found) throw new CommandError('NO_CLUSTER', choose.unknown(name), next);
    return found;
  }
  if (project && !clusterOfShell(all, env)) {
    // The only other cluster may be another project's.
    if (project.cluster === undefined)
      throw new CommandError('NO_CLUSTER', file.notBuilt(project.path), file.notBuiltNext);
    return chooseCluster(all, project.cluster);
  }
  if (all.length === 0) throw new CommandError('NO_CLUSTER', choose.none, next);
  const candidates = all.some(isRunning) ? all.filter(isRunning) : all;
  const chosen = clusterOfShell(all, env) ?? (candidates.length === 1 ? candidates[0] : undefined);
  if (!chosen) throw severalMeant(candidates);
  return chosen;
}

/** The endpoints for which the shell is set up, when they are not those of a local cluster; otherwise null. */
export function otherEndpoints(all: readonly Cluster[], env: NodeJS.ProcessEnv): string | null {
  return (!clusterOfShell(all, env) && env['ETCDCTL_ENDPOINTS']) || null;
}

/** As `chooseCluster`, among the engine's clusters. Says which one it is when etcdctl would ask another. */
export async function findCluster(
  engine: EngineClient,
  { options: { name }, output, signal }: Invocation<ClusterOptions>,
): Promise<Cluster> {
  const { clusters } = await current(clustersOf(engine), signal);
  const project = await projectHere(engine);
  const cluster = chooseCluster(clusters, name, process.env, project);
  if (name === undefined && project?.cluster !== undefined && project.cluster !== cluster.name)
    output.note(file.theShells(cluster.name));
  if (name === undefined && otherEndpoints(clusters, process.env))
    output.note(choose.notTheShells(cluster.name));
  return cluster;
}

function severalMeant(clusters: readonly Cluster[]): CommandError {
  return new CommandError('SEVERAL_CLUSTERS', choose.several(namesOf(clusters)), choose.severalNext);
}

export function refuseStopped(cluster: Cluster): void {
  if (isRunning(cluster)) return;
  throw new CommandError('NOT_RUNNING', choose.notRunning(cluster.name), choose.startIt(cluster.name));
}

/** Refuses to end those of the nodes for which the window would ask first. */
export function refuseLastCopies(cluster: Cluster, ending: readonly string[]): void {
  const names = lastCopies(cluster.nodes).filter((name) => ending.includes(name));
  if (names.length > 0)
    throw new CommandError('LAST_COPY', texts.clusters.lastCopy(names), texts.clusters.lastCopyNext);
}

export function namesOf(all: readonly { readonly name: string }[]): string[] {
  return all.map(({ name }) => name);
}
