import { realpath } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { Cluster } from '@shared/contract/local';
import type { ToolchainState } from '@shared/contract/toolchain';
import { type EtcdChoice, etcdOfVersion, fits } from '@shared/local/etcd-of-version';
import { isVersionOrMinor } from '@shared/etcd/versions';
import { withHome } from '../../src-main/base/files/typed-path';
import type { EngineClient } from '../../src-main/control/client';
import { failureOf } from '../../src-renderer/rpc/failure';
import type { Invocation } from '../frame/action';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';
import { current } from './live';

const words = texts.clusters.up;

/** The version in `--etcd`, whole or minor; null for a path. */
function versionIn(typed: string): string | null {
  const version = typed.replace(/^v/i, '');
  return isVersionOrMinor(version) ? version : null;
}

function admit(engine: EngineClient, typed: string) {
  const path = resolve(withHome(typed));
  return engine.toolchain.admit({ path }).catch((error: unknown) => {
    if (failureOf(error)?.code !== 'NOT_FOUND') throw error;
    throw new CommandError('ETCD_MISSING', words.noFile(path), words.noFileNext);
  });
}

/** Whether the cluster has the etcd that `--etcd` names. */
export async function runsEtcd(engine: EngineClient, cluster: Cluster, typed: string): Promise<boolean> {
  const version = versionIn(typed);
  if (version !== null) return fits(cluster.version, version);
  const { path } = await admit(engine, typed);
  return (await realpath(path)) === (await realpath(cluster.etcdPath).catch(() => null));
}

/** An installed etcd of that version, or else the release to download. Without a version, the window's default. */
export function chooseEtcd(
  toolchain: Pick<ToolchainState, 'installs' | 'preferred' | 'offered'>,
  wanted: string | null,
): EtcdChoice {
  const chosen = etcdOfVersion(toolchain, wanted);
  if (chosen) return chosen;
  throw new CommandError(
    'ETCD_MISSING',
    words.noRelease(wanted ?? ''),
    words.noReleaseNext(toolchain.offered),
  );
}

/** The etcd that `--etcd` names, or the release to download for it. */
export async function findEtcd(
  engine: EngineClient,
  typed: string | undefined,
  signal: AbortSignal,
): Promise<EtcdChoice> {
  const version = typed === undefined ? null : versionIn(typed);
  if (typed !== undefined && version === null) return { path: (await admit(engine, typed)).path };
  await engine.toolchain.rescan();
  return chooseEtcd(
    await current<ToolchainState>((options) => engine.toolchain.watch({}, options), signal),
    version,
  );
}

/** The path of the etcd that `--etcd` names, which is downloaded if need be. */
export async function obtainEtcd(
  engine: EngineClient,
  typed: string | undefined,
  invocation: Invocation,
): Promise<string> {
  const chosen = await findEtcd(engine, typed, invocation.signal);
  if ('path' in chosen) return chosen.path;
  // A download needs the window's texts, which are slow to load.
  return (await import('./download-etcd')).downloadEtcd(engine, chosen.download, invocation);
}
