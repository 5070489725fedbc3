import { resolve } from 'node:path';
import type { BuiltCluster } from '@shared/contract/cluster-files';
import type { ClusterSecurity } from '@shared/contract/local-security';
import { clusterFileIn } from '../../src-main/base/files/cluster-file-path';
import { withHome } from '../../src-main/base/files/typed-path';
import type { EngineClient } from '../../src-main/control/client';
import type { Invocation } from '../frame/action';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';
import { type ClusterOptions, named } from './choose-cluster';
import { obtainEtcd } from './choose-etcd';
import { clustersOf, current } from './live';

const words = texts.clusters.file;

export interface UpOptions extends ClusterOptions {
  readonly nodes?: number;
  readonly etcd?: string;
  readonly security?: ClusterSecurity;
  readonly file?: string;
  readonly reset?: boolean;
}

/** Builds the cluster of the cluster file unless it exists, or rebuilds it. Returns null when no file is meant. */
export async function upFromFile(
  engine: EngineClient,
  invocation: Invocation<UpOptions>,
): Promise<(BuiltCluster & { readonly path: string }) | null> {
  const { options, output, signal } = invocation;
  const { name, nodes, security, file, reset } = options;
  const given = file === undefined ? clusterFileIn('.') : resolve(withHome(file));
  if (given === null && reset)
    throw new CommandError('USAGE', words.nothingToReset, words.nothingToResetNext);
  if (given === null) return null;
  if (
    name !== undefined &&
    file === undefined &&
    !reset &&
    (await isOtherCluster(engine, name, given, signal))
  )
    return null;

  const { path, summary, built } = await engine.clusterFiles.read({ path: given }, { signal });
  const known = name === undefined ? built[0] : named(built, name);
  if (summary && known && known.state !== 'half-built' && !reset) {
    if (known.state === 'changed') output.note(words.changed(path, known.name));
    return { ...known, path };
  }

  // For a file with problems or a half-built cluster, `open` fails and says why.
  const builds = summary !== null && (!known || reset);
  const etcdPath = builds
    ? await obtainEtcd(engine, options.etcd ?? summary.etcd ?? undefined, invocation)
    : undefined;
  output.progress(words.building(path));
  const env = Object.fromEntries(
    summary?.variables.map((variable) => [variable, process.env[variable]]) ?? [],
  );
  const replaces = reset ? known?.cluster : undefined;
  const opened = await engine.clusterFiles.open(
    { path, env, name, nodes, security, etcdPath, replaces },
    { signal },
  );
  output.note((known ? words.rebuilt : words.built)(opened.name, path));
  return { ...opened, path };
}

/** In a project's folder, `--name` still starts a cluster that was made in another way. */
async function isOtherCluster(
  engine: EngineClient,
  name: string,
  path: string,
  signal: AbortSignal,
): Promise<boolean> {
  const found = named((await current(clustersOf(engine), signal)).clusters, name);
  return found !== undefined && !(await engine.clusterFiles.clustersOf({ path })).includes(found.name);
}
