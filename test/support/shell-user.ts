import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { spawn } from '@lydell/node-pty';
import { onTestFinished } from 'vitest';
import { TestHome } from './app/home';
import { CLI, runCli } from './cli';
import type { EtcdFolder } from './etcd/etcd';

/** A user of the built command, in a home of its own. The test's end deletes their clusters, and checks that no process stays. */
export async function shellUser(etcds?: readonly EtcdFolder[], variables: NodeJS.ProcessEnv = {}) {
  const home = await TestHome.make(etcds);
  const env = { ...home.env(), SHELL: '/bin/bash', ...variables };
  const quorate = (...args: string[]) => runCli(args, { env });
  const json = async (...args: string[]) => JSON.parse((await quorate(...args, '--json')).stdout) as Printed;
  onTestFinished(async () => {
    for (const { name } of (await json('ls')).clusters) await quorate('down', '--delete', '--name', name);
    await home.dispose();
  });
  /** Runs a script that can call `quorate`, and returns its output. Fails when a line of it fails. */
  const sh = async (script: string) => {
    const lines = `set -e\nquorate() { '${process.execPath}' '${CLI}' "$@"; }\n${script}`;
    return (await promisify(execFile)('sh', ['-c', lines], { env })).stdout;
  };
  /** Starts the command on a terminal. */
  const onTerminal = (...args: string[]) => {
    const terminal = spawn(process.execPath, [CLI, ...args], { env, name: 'xterm' });
    let screen = '';
    terminal.onData((text) => (screen += text));
    const ended = new Promise<number>((done) => terminal.onExit(({ exitCode }) => done(exitCode)));
    return { screen: () => screen, type: (text: string) => terminal.write(text), ended };
  };
  return { home, env, quorate, json, sh, onTerminal };
}

/** The parts of the commands' JSON that tests read. */
interface Printed {
  readonly name: string;
  readonly endpoints: readonly string[];
  readonly version: string;
  readonly leader: string;
  readonly term: string;
  readonly node: string;
  readonly members: readonly { readonly name: string; readonly role: string }[];
  readonly faults: readonly unknown[];
  readonly clusters: readonly { readonly name: string; readonly running: number; readonly folder: string }[];
}
