import { homedir } from 'node:os';
import { join } from 'node:path';

/** A path as the user typed it, with the home folder in place of `~`, which only shells know. */
export function withHome(path: string, home: string = homedir()): string {
  return /^~([/\\]|$)/.test(path) ? join(home, path.slice(2)) : path;
}
