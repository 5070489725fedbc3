import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { spawn } from '@lydell/node-pty';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { TestHome } from '../../support/app/home';
import { CLI, runCli } from '../../support/cli';
import { until } from '../../support/until';

let home: TestHome;
beforeEach(async () => (home = await TestHome.make()));
afterEach(() => home.dispose());

/** Each shell without the user's start-up files, and the line that the help tells its user to add. */
const SHELLS = [
  ['bash', ['--norc'], 'eval "$(quorate completion bash)"'],
  ['zsh', ['-f'], 'autoload compinit; compinit -u -D; eval "$(quorate completion zsh)"'],
] as const;

/** What is typed before a Tab, and the arguments that the command then gets. */
const LINES = [
  ['expl', '[explain]'],
  ['drill --rec', '[drill][--record]'],
  ['drill hang', '[drill][hang-leader]'],
  ['completion z', '[completion][zsh]'],
  ['explain some', '[explain][some.log]'],
  ['status --name my', '[status][--name][my $(cluster)]'],
  ['status -c pro', '[status][-c][production]'],
  ['kill al', '[kill][alpha]'],
  ['kill le', '[kill][leader]'],
] as const;

it.each(SHELLS)('%s completes commands, options, files and names', async (shell, args, setUp) => {
  const bin = join(home.folder, 'bin');
  const cluster = join(home.data, 'clusters', 'one');
  for (const folder of [bin, cluster]) mkdirSync(folder, { recursive: true });
  writeFileSync(
    join(cluster, 'cluster.json'),
    JSON.stringify({ name: 'my $(cluster)', nodes: [{ name: 'alpha' }] }),
  );
  writeFileSync(
    join(home.data, 'connections.json'),
    JSON.stringify({ connections: [{ name: 'production' }] }),
  );
  writeFileSync(join(home.folder, 'some.log'), '');
  const real = `exec "${process.execPath}" "${CLI}" "$@"`;
  const quorate = `#!/bin/sh\nif [ "$1" = __complete ] || [ -z "$LOADED" ]; then ${real}; fi\nprintf '[%s]' "$@"; echo ' ran'\n`;
  writeFileSync(join(bin, 'quorate'), quorate, { mode: 0o755 });
  const env = { ...home.env(), TERM: 'xterm', PATH: [bin, process.env['PATH']].join(delimiter) };
  const terminal = spawn(shell, [...args], { cwd: home.folder, env, cols: 200 });
  const ended = new Promise((resolve) => terminal.onExit(resolve));
  let screen = '';
  terminal.onData((text) => (screen += text));
  try {
    terminal.write(`${setUp}; export LOADED=1; echo re''ady\r`);
    await until('the shell is ready', () => screen.includes('ready'));
    for (const [typed, expected] of LINES) {
      screen = '';
      terminal.write(`quorate ${typed}\t\r`);
      await until(
        () => `the line runs:\n${screen}`,
        () => screen.includes('] ran'),
      );
      expect(stripVTControlCharacters(screen)).toContain(`${expected} ran`);
    }
  } finally {
    terminal.kill('SIGKILL');
    await ended;
  }
  expect(readdirSync(home.data).sort()).toEqual(['clusters', 'connections.json', 'etcd']);
});

it('completes the name of a cluster that the engine has saved', { tags: ['long'] }, async () => {
  const quorate = (...args: readonly string[]) => runCli(args, { env: home.env() });
  await quorate('up', '--nodes', '1', '--name', 'saved');
  await quorate('down');
  expect((await quorate('__complete', '--', 'up', '--name', '')).stdout).toBe('saved\t\n');
  expect((await quorate('__complete', '--', 'kill', 'n')).stdout).toBe('n1\t\n');
});
