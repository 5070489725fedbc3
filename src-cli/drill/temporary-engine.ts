import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { dataFolderPath } from '../../src-main/base/files/data-folder-path';
import type { DisposableStore } from '../../src-main/base/lifecycle';
import { silentLog } from '../../src-main/base/log';
import { headlessHost } from '../../src-main/hosting/headless-host';
import { type EngineServices, openServices } from '../../src-main/services';
import { chosenEtcds } from '../../src-main/settings/chosen-etcd';
import { SettingsStore } from '../../src-main/settings/settings';
import { homesIn } from '../../src-main/toolchain/find';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';

const isPath = (etcd: string) => /[/\\]/.test(etcd);

/** Finds the etcds that the app would find, but leaves its data folder alone. */
export async function temporaryServices(parts: DisposableStore, etcd = ''): Promise<EngineServices> {
  const dataFolder = await mkdtemp(join(tmpdir(), 'quorate-'));
  parts.defer(() => rm(dataFolder, { recursive: true, force: true }));
  // Drills that run at the same time must not all try the same ports first.
  process.env['QUORATE_FIRST_PORT'] ??= String(12_000 + (process.pid % 400) * 20);
  const own = isPath(etcd) ? [resolve(etcd)] : await chosenEtcds(dataFolderPath());
  const settings = new SettingsStore(dataFolder, silentLog);
  settings.update({ etcdPaths: own });
  const path = [...(await homesIn(join(dataFolderPath(), 'etcd'))), process.env['PATH']].join(delimiter);
  return openServices(
    { dataFolder, settings, host: headlessHost(__dirname, false), log: silentLog, path },
    parts,
  );
}

/** The path of the etcd with that version or path, or of the first one. */
export function etcdOf({ toolchain }: EngineServices, wanted = ''): string {
  const usable = toolchain.state.value.installs.filter(({ problem }) => problem === null);
  const found = usable.find(({ source, version }) =>
    isPath(wanted) ? source === 'settings' : wanted === '' || `${version ?? ''}.`.startsWith(`${wanted}.`),
  );
  if (found) return found.path;
  const versions = usable.flatMap(({ version }) => version ?? []);
  throw new CommandError('ETCD_MISSING', texts.drill.noEtcd(wanted, versions), texts.drill.getEtcd);
}
