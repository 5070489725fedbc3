import { access, constants, mkdir, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { isUntrustedPath } from '../base/files/owner';
import { PRIVATE_FOLDER } from '../base/files/modes';
import type { ConnectionShell } from '../connections/remote-shell';
import { etcdctlScript, type ScriptOptions } from './etcdctl-script';
import type { LiveFile } from './live-file';

/** Whether a terminal's `etcdctl` is our script: see `linkPrograms`. */
export function hasWrapper(etcdctl: string | null, platform: NodeJS.Platform): boolean {
  return etcdctl !== null && platform !== 'win32';
}

/**
 * Returns the folder that comes first on a terminal's PATH. That is `bin`, which gets only the given `etcdctl` and the `etcdutl`
 * next to it (since 3.5), so it hides nothing else. etcdctl is a script that lets flags win and asks the `live` endpoints
 * (`etcdctlScript`), also under `xargs`, `watch` or `sh -c`; etcdutl is a link.
 *
 * On Windows it is the folder of etcdctl itself: links need special rights there, and a batch file would run what follows an `&`
 * in a key.
 */
export async function linkPrograms(
  bin: string,
  { etcdctl, ...shell }: Pick<ConnectionShell, 'etcdctl'> & ScriptOptions,
  live: LiveFile | null,
  platform: NodeJS.Platform = process.platform,
): Promise<string> {
  if (etcdctl !== null && !hasWrapper(etcdctl, platform)) return dirname(etcdctl);
  await mkdir(bin, { recursive: true, mode: PRIVATE_FOLDER });
  if (etcdctl === null) return bin;
  await writeFile(join(bin, 'etcdctl'), etcdctlScript(etcdctl, live, shell), { mode: 0o700 });
  const etcdutl = join(dirname(etcdctl), 'etcdutl');
  if ((await runs(etcdutl)) && !(await isUntrustedPath(etcdutl)))
    await symlink(etcdutl, join(bin, 'etcdutl'));
  return bin;
}

async function runs(file: string): Promise<boolean> {
  return access(file, constants.X_OK).then(
    () => true,
    () => false,
  );
}
