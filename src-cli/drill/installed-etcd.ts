import { resolve } from 'node:path';
import type { ToolchainState } from '@shared/contract/toolchain';
import { fits } from '@shared/local/etcd-of-version';
import type { EngineClient } from '../../src-main/control/client';
import { current } from '../clusters/live';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';

/** The path of the etcd with that version or path, or of the first one. Downloads none. */
export async function installedEtcd(
  engine: EngineClient,
  wanted: string,
  signal: AbortSignal,
): Promise<string> {
  if (/[/\\]/.test(wanted)) return (await engine.toolchain.admit({ path: resolve(wanted) })).path;
  await engine.toolchain.rescan();
  const { installs } = await current<ToolchainState>(
    (options) => engine.toolchain.watch({}, options),
    signal,
  );
  const usable = installs.flatMap(({ path, version, problem }) =>
    version && !problem ? { path, version } : [],
  );
  const found = usable.find(({ version }) => wanted === '' || fits(version, wanted));
  if (found) return found.path;
  const versions = usable.map(({ version }) => version);
  throw new CommandError('ETCD_MISSING', texts.drill.noEtcd(wanted, versions), texts.drill.getEtcd);
}
