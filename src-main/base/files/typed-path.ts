import { homedir } from 'node:os';
import { join } from 'node:path';

/**
 * A path as the user typed it, without what only shells know: `~` becomes the home folder, and quotes around it are
 * dropped. Windows' "Copy as path" adds them, and so does a file that is dragged into a terminal.
 */
export function withHome(typed: string, home: string = homedir()): string {
  const path = /^\s*(["'])(.*)\1\s*$/.exec(typed)?.[2] ?? typed;
  return /^~([/\\]|$)/.test(path) ? join(home, path.slice(2)) : path;
}
