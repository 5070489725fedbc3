import { cpSync, existsSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { join, sep } from 'node:path';

/**
 * Makes `npm install --global GIT_URL` work. npm prepares a temporary clone with a second `npm install`, which inherits
 * `--global`. That one replaces the package's folder, and the dependencies in it, with a link to the clone, and the clone is
 * then deleted. This puts the folder back before npm unpacks the package into it.
 * @param {string} clone @param {NodeJS.ProcessEnv} [env]
 */
export function undoGlobalLink(clone, env = process.env) {
  const { npm_config_global_prefix: prefix = '', npm_config_cache: cache = '' } = env;
  const folder = join(prefix, process.platform === 'win32' ? '' : 'lib', 'node_modules', 'quorate');
  const isLinked = existsSync(folder) && realpathSync(folder) === clone;
  // A link to a clone outside npm's cache is what the user asked for.
  if (!isLinked || !clone.startsWith(`${realpathSync(cache)}${sep}`)) return;
  rmSync(folder, { recursive: true });
  const { packages } = JSON.parse(readFileSync(join(clone, 'package-lock.json'), 'utf8'));
  for (const [path, { dev }] of Object.entries(packages))
    if (path !== '' && !dev && existsSync(join(clone, path)))
      cpSync(join(clone, path), join(folder, path), { recursive: true });
}
