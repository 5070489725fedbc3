import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { shellLines, usersShell } from './shell-syntax';

it('sh reads a value back as it is, also when the lines are joined', () => {
  const value = `it's $HOME \\ "x" \`id\` !`;
  const lines = shellLines('sh', { A: value }, ['B']).join(' ');
  const said = execFileSync('sh', ['-c', `B=old; ${lines} printf %s "$A$B"`], { encoding: 'utf8' });
  expect(said).toBe(value);
});

it.each([
  ['fish', ['set -e B;', String.raw`export A='a'\''b'\\'!';`]],
  ['tcsh', ['unsetenv B;', String.raw`setenv A 'a'\''b\\!';`]],
  ['powershell', ['$env:B = $null;', String.raw`$env:A = 'a''b\!';`]],
  ['cmd', ['set "B="', String.raw`set "A=a'b\!"`]],
] as const)('%s has its own syntax', (shell, lines) => {
  expect(shellLines(shell, { A: "a'b\\!" }, ['B'])).toEqual(lines);
});

it.each([
  [{ SHELL: '/usr/bin/fish' }, 'linux', 'fish'],
  [{ SHELL: '/bin/ksh' }, 'linux', 'sh'],
  [{ SHELL: '/usr/bin/bash.exe' }, 'win32', 'bash'],
  [{}, 'win32', 'powershell'],
] as const)('the shell of %j on %s is %s', (env, platform, shell) => {
  expect(usersShell(env, platform)).toBe(shell);
});
