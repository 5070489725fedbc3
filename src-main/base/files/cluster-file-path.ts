import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { withHome } from './typed-path';

/** The cluster file in a folder; null when it has none. */
export function clusterFileIn(folder: string): string | null {
  return ['quorate.yaml', 'quorate.yml'].map((name) => resolve(folder, name)).find(existsSync) ?? null;
}

/**
 * The path by which a cluster remembers its file. Links to the folder lead to the same path, but two projects that link to one
 * file stay apart. A folder stands for its cluster file.
 */
export function clusterFilePath(typed: string): string {
  const given = resolve(withHome(typed));
  const path = clusterFileIn(given) ?? given;
  return existsSync(path) ? join(realpathSync.native(dirname(path)), basename(path)) : path;
}
