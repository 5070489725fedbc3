import { readdir } from 'node:fs/promises';
import { dirname, join, parse as parsePath, resolve, sep } from 'node:path';
import { glob, parse } from 'ssh-config';
import { readRegular } from '../../base/files/regular-file';
import { withHome } from '../../base/files/typed-path';

/** The options that routes follow. Leaving out the others also keeps the library from running a program for one. */
const FOLLOWED = new Set([
  ...['host', 'match', 'hostname', 'port', 'user', 'proxyjump', 'proxycommand', 'hostkeyalias'],
  ...['identityfile', 'identitiesonly', 'identityagent', 'userknownhostsfile', 'globalknownhostsfile'],
]);

/** The lines of `~/.ssh/config` that routes follow, with its includes in place; '' without that file. */
export async function configText(home: string): Promise<string> {
  return (await linesOf([join(home, '.ssh', 'config')], 'Match all', home)).join('\n');
}

/** `files` ends with the file to read, after those that include it. `section` is the line whose block includes it. */
async function linesOf(files: readonly string[], section: string, home: string): Promise<string[]> {
  const lines: string[] = [];
  let current = section;
  for (const line of (await readRegular(files.at(-1) ?? '').catch(() => '')).split(/\r?\n/)) {
    const keyword = /^\s*(\w+)/.exec(line)?.[1]?.toLowerCase() ?? '';
    if (keyword !== 'include' && !FOLLOWED.has(keyword)) continue;
    const values = valuesOf(line);
    if (keyword === 'host' || keyword === 'match') {
      // The options below a damaged line must not go to the block before it.
      current = values ? line : 'Host !*';
      lines.push(current);
    } else if (keyword !== 'include') {
      if (values) lines.push(line);
    } else {
      const patterns = (values ?? []).map((path) => resolve(home, '.ssh', withHome(path, home)));
      for (const file of (await Promise.all(patterns.map(filesMatching))).flat())
        if (!files.includes(file)) lines.push(...(await linesOf([...files, file], current, home)), current);
    }
  }
  return lines;
}

/** The arguments of one line; null if it is damaged. */
function valuesOf(line: string): string[] | null {
  try {
    const [parsed] = parse(line);
    if (!parsed || !('value' in parsed)) return null;
    return typeof parsed.value === 'string' ? [parsed.value] : parsed.value.map(({ val }) => val);
  } catch {
    return null;
  }
}

async function filesMatching(pattern: string): Promise<string[]> {
  if (!/[*?]/.test(pattern) || pattern === parsePath(pattern).root) return [pattern];
  const name = pattern.slice(pattern.lastIndexOf(sep) + 1);
  const inFolder = async (folder: string) =>
    (await readdir(folder).catch(() => []))
      .filter((each) => glob([name], each) && (!each.startsWith('.') || name.startsWith('.')))
      .sort()
      .map((each) => join(folder, each));
  return (await Promise.all((await filesMatching(dirname(pattern))).map(inFolder))).flat();
}
