import { basename } from 'node:path';
import { type Shell, SHELLS } from './words';

interface Syntax {
  set(name: string, value: string): string;
  unset(name: string): string;
}

const quoted = (value: string) => `'${value.replaceAll("'", "'\\''")}'`;

/** Each line ends with a semicolon, because `eval $(…)` without quotes joins them. */
const posix: Syntax = {
  set: (name, value) => `export ${name}=${quoted(value)};`,
  unset: (name) => `unset ${name};`,
};

const SYNTAX: Readonly<Record<Shell, Syntax>> = {
  sh: posix,
  bash: posix,
  zsh: posix,
  // fish knows `export`, so a bash script that a user of fish runs can read these lines, too.
  fish: {
    set: (name, value) => `export ${name}='${value.replace(/['\\]/g, "'\\$&'")}';`,
    unset: (name) => `set -e ${name};`,
  },
  tcsh: {
    set: (name, value) => `setenv ${name} ${quoted(value).replaceAll('!', '\\!')};`,
    unset: (name) => `unsetenv ${name};`,
  },
  // PowerShell also ends a string at a typographic quote.
  powershell: {
    set: (name, value) => `$env:${name} = '${value.replace(/['\u2018-\u201b]/g, '$&$&')}';`,
    unset: (name) => `$env:${name} = $null;`,
  },
  cmd: { set: (name, value) => `set "${name}=${value}"`, unset: (name) => `set "${name}="` },
};

/** The lines that make a shell set these variables, and remove those. */
export function shellLines(
  shell: Shell,
  variables: Readonly<Record<string, string>>,
  stale: readonly string[],
): string[] {
  const syntax = SYNTAX[shell];
  return [
    ...stale.map((name) => syntax.unset(name)),
    ...Object.entries(variables).map(([name, value]) => syntax.set(name, value)),
  ];
}

/** The user's shell. On Windows, only shells such as Git Bash set SHELL. */
export function usersShell(env: NodeJS.ProcessEnv, platform: NodeJS.Platform): Shell {
  const name = basename(env['SHELL'] ?? '', '.exe');
  if (name === 'pwsh' || (name === '' && platform === 'win32')) return 'powershell';
  return name === 'csh' ? 'tcsh' : (SHELLS.find((shell) => shell === name) ?? 'sh');
}
