import { join } from 'node:path';

/**
 * Where a clone has Electron's runtime, if it has one: in ELECTRON_OVERRIDE_DIST_PATH, or else in node_modules.
 * @param {string} root @param {NodeJS.ProcessEnv} [env]
 */
export function electronPlace(root, env = process.env) {
  const override = env.ELECTRON_OVERRIDE_DIST_PATH;
  const folder = override || join(root, 'node_modules', 'electron', 'dist');
  return { folder, executable: join(folder, executableName()), isOverride: Boolean(override) };
}

function executableName() {
  if (process.platform === 'darwin') return 'Electron.app/Contents/MacOS/Electron';
  return process.platform === 'win32' ? 'electron.exe' : 'electron';
}
