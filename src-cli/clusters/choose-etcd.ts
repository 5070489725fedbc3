import { realpath } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { Cluster } from '@shared/contract/local';
import type { ToolchainState } from '@shared/contract/toolchain';
import { isVersion, isVersionOrMinor } from '@shared/etcd/versions';
import { withHome } from '../../src-main/base/files/typed-path';
import type { EngineClient } from '../../src-main/control/client';
import { failureOf } from '../../src-renderer/rpc/failure';
import { compareTexts } from '../../src-renderer/words/format';
import type { Invocation } from '../frame/action';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';
import { errorOf, followJob } from './follow-job';
import { current } from './live';

const words = texts.clusters.up;

/** The version in `--etcd`, whole or minor; null for a path. */
function versionIn(typed: string): string | null {
  const version = typed.replace(/^v/i, '');
  return isVersionOrMinor(version) ? version : null;
}

/** `3.6` fits each of its patches, and `3.5.16` also a distribution's `3.5.16+dfsg1`. */
function fits(version: string, wanted: string): boolean {
  return version === wanted || version.startsWith(`${wanted}.`) || version.startsWith(`${wanted}+`);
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
  { installs, preferred, offered }: Pick<ToolchainState, 'installs' | 'preferred' | 'offered'>,
  wanted: string | null,
): { readonly path: string } | { readonly download: string } {
  const isWanted = (version: string) => wanted === null || fits(version, wanted);
  const usable = installs
    .flatMap(({ path, version, problem }) =>
      version && !problem && isWanted(version) ? { path, version } : [],
    )
    .sort((a, b) => compareTexts(b.version, a.version));
  const installed = usable.find(({ path }) => path === preferred) ?? usable[0];
  if (installed) return { path: installed.path };
  const download = wanted !== null && isVersion(wanted) ? wanted : offered.find(isWanted);
  if (download !== undefined) return { download };
  throw new CommandError('ETCD_MISSING', words.noRelease(wanted ?? ''), words.noReleaseNext(offered));
}

/** The path of the etcd that `--etcd` names, which is downloaded if need be. */
export async function obtainEtcd(
  engine: EngineClient,
  typed: string | undefined,
  invocation: Invocation,
): Promise<string> {
  const version = typed === undefined ? null : versionIn(typed);
  if (typed !== undefined && version === null) return (await admit(engine, typed)).path;
  await engine.toolchain.rescan();
  const state = await current<ToolchainState>(
    (options) => engine.toolchain.watch({}, options),
    invocation.signal,
  );
  const chosen = chooseEtcd(state, version);
  if ('path' in chosen) return chosen.path;
  invocation.output.note(words.downloading(chosen.download, state.releaseHost));
  return download(engine, chosen.download, invocation);
}

async function download(engine: EngineClient, version: string, invocation: Invocation): Promise<string> {
  const { job } = await engine.toolchain.download({ version });
  const ended = await followJob(engine, job, invocation);
  if (ended.kind === 'installEtcd' && ended.status.state === 'done') return ended.status.result.path;
  invocation.signal.throwIfAborted();
  if (ended.status.state !== 'failed') throw new CommandError('CANCELLED', words.cancelled);
  throw errorOf(ended.status.trouble, words.orPath);
}
