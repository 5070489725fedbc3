import { homedir } from 'node:os';
import { join, resolve } from 'node:path';

/** The absolute path of the app's data folder: `QUORATE_DATA`, or else the system's usual place for app data. */
export function dataFolderPath(
  env: Readonly<Record<string, string | undefined>> = process.env,
  platform: NodeJS.Platform = process.platform,
  home: string = homedir(),
): string {
  if (env['QUORATE_DATA']) return resolve(env['QUORATE_DATA']);
  if (platform === 'darwin') return join(home, 'Library', 'Application Support', 'Quorate');
  if (platform === 'win32') return join(env['APPDATA'] ?? join(home, 'AppData', 'Roaming'), 'Quorate');
  // The XDG specification says to ignore a relative path.
  const base = env['XDG_DATA_HOME']?.startsWith('/') ? env['XDG_DATA_HOME'] : join(home, '.local', 'share');
  return join(base, 'quorate');
}
