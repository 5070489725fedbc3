import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';

export const CLI = resolve('out/main/cli.js');

export interface CliOptions {
  /** Added to this process's variables. Set QUORATE_DATA, so that the command leaves the user's folder alone. */
  readonly env?: NodeJS.ProcessEnv;
  readonly input?: string | Uint8Array;
  readonly cwd?: string;
}

/** Starts the built command. `said` grows while it runs. */
export function startCli(args: readonly string[], { env, input, cwd }: CliOptions = {}) {
  const child = spawn(process.execPath, [CLI, ...args], { env: { ...process.env, ...env }, cwd });
  const said = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const)
    child[name].setEncoding('utf8').on('data', (text: string) => (said[name] += text));
  child.stdin.on('error', () => undefined).end(input);
  const ended = once(child, 'close').then(() => ({ code: child.exitCode, ...said }));
  return { child, said, ended };
}

/** Runs the built command to its end. */
export function runCli(args: readonly string[], options?: CliOptions) {
  return startCli(args, options).ended;
}
