import { resolve } from 'node:path';
import type { BuildOrder } from '@shared/contract/cluster-files';
import type { ClusterSecurity } from '@shared/contract/local-security';
import { clusterFileIn } from '../../src-main/base/files/cluster-file-path';
import { withHome } from '../../src-main/base/files/typed-path';
import type { EngineClient } from '../../src-main/control/client';
import { findEtcd } from '../clusters/choose-etcd';
import type { Invocation } from '../frame/action';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';

/** What the user asks of a throwaway cluster. Each of the first three replaces what the file says. */
export interface ClusterChoice {
  readonly nodes?: number | undefined;
  readonly etcd?: string | undefined;
  readonly security?: ClusterSecurity | undefined;
  /** The current folder's quorate.yaml by default, if there is one; false for none. */
  readonly file?: string | false | undefined;
}

/** What to build. Downloads the etcd if need be. */
export async function orderOf(
  engine: EngineClient,
  invocation: Invocation<ClusterChoice>,
): Promise<BuildOrder> {
  const { options, signal } = invocation;
  const { nodes, security, file = clusterFileIn(process.cwd()) ?? false } = options;
  if (nodes !== undefined) await checkSize(nodes);
  const path = file === false ? null : resolve(withHome(file));
  const summary = path === null ? null : (await engine.clusterFiles.read({ path }, { signal })).summary;
  const env = Object.fromEntries((summary?.variables ?? []).map((name) => [name, process.env[name]]));
  const order = { path, env, nodes, security };
  // The build refuses such a file, and says why.
  if (path !== null && summary === null) return order;
  const found = await findEtcd(engine, options.etcd ?? summary?.etcd ?? undefined, signal);
  if ('path' in found) return { ...order, etcdPath: found.path };
  const kept = await (await import('./keep-etcd')).downloadAndKeep(found.download, invocation);
  return { ...order, etcdPath: (await engine.toolchain.admit({ path: kept })).path };
}

async function checkSize(nodes: number): Promise<void> {
  // The contract's schemas take as long to load as the rest of the command.
  const { MAX_NODES } = await import('@shared/contract/local');
  if (!Number.isInteger(nodes) || nodes < 1 || nodes > MAX_NODES)
    throw new CommandError('USAGE', texts.run.badSize(MAX_NODES));
}
