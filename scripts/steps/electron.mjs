import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { electronPlace } from '../../src-cli/system/electron.mjs';
import { run } from './process.mjs';
import { timed } from './say.mjs';

/** Long enough to download 120 MB on a slow line. */
const DOWNLOAD_LIMIT_MS = 15 * 60_000;

/** @typedef {{ executable: string } | { problem: string }} Runtime */

/**
 * The Electron runtime: the folder of ELECTRON_OVERRIDE_DIST_PATH, or the one in node_modules.
 * @param {string} root @param {NodeJS.ProcessEnv} [env]
 * @returns {Runtime}
 */
export function installedElectron(root, env = process.env) {
  const { folder, executable, isOverride } = electronPlace(root, env);
  if (isOverride) {
    if (existsSync(executable)) return { executable };
    return { problem: `ELECTRON_OVERRIDE_DIST_PATH has no ${relative(folder, executable)}` };
  }
  if (existsSync(executable) && versionIn(folder) === wantedVersion(root)) return { executable };
  return { problem: "Electron's runtime is not downloaded yet" };
}

/**
 * The same, but downloads a missing runtime with Electron's own installer, which checks its checksum.
 * @param {string} root
 * @returns {Promise<Runtime>}
 */
export async function electron(root) {
  const found = installedElectron(root);
  if ('executable' in found || process.env.ELECTRON_OVERRIDE_DIST_PATH) return found;
  const script = join(root, 'node_modules', 'electron', 'install.js');
  const version = wantedVersion(root);
  // Without it, Electron's installer ignores HTTPS_PROXY.
  const env = { ...process.env, ELECTRON_GET_USE_PROXY: 'true' };
  const { code, output } = await timed('electron', `downloading the runtime ${version}`, () =>
    run(process.execPath, [script], { cwd: root, env, signal: AbortSignal.timeout(DOWNLOAD_LIMIT_MS) }),
  );
  if (code === 0) return installedElectron(root);
  return { problem: `Electron ${version} could not be downloaded (${reasonIn(output)})` };
}

function versionIn(/** @type {string} */ folder) {
  return readFlag(join(folder, 'version')).replace(/^v/, '');
}

/** @returns {string} */
function wantedVersion(/** @type {string} */ root) {
  return JSON.parse(readFileSync(join(root, 'node_modules', 'electron', 'package.json'), 'utf8')).version;
}

function readFlag(/** @type {string} */ file) {
  try {
    return readFileSync(file, 'utf8').trim();
  } catch {
    return '';
  }
}

/** The line of a stack trace with the error. */
function reasonIn(/** @type {string} */ output) {
  const line = output.split('\n').find((text) => /Error|failed|certificate|timed? ?out/i.test(text));
  return (line ?? output.trim().split('\n')[0] ?? '').trim() || 'it took too long';
}
