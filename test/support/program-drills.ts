import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import type { ProgramReport } from '@shared/contract/program-drills';
import type { TestHome } from './app/home';

/** A shell program that connects anew for each write, ten times a second. */
export const ETCDCTL_WRITER =
  'while :; do etcdctl --command-timeout=1s put beat 1 >/dev/null; sleep 0.1; done';

/** `quorate run` in the folder of `home`. */
export function quorateRun(home: TestHome, args: readonly string[], env: Record<string, string> = {}) {
  const child = spawn(process.execPath, [resolve('out/main/cli.js'), 'run', ...args], {
    cwd: home.folder,
    env: { ...home.env(), ...env },
  });
  const said = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const)
    child[name].on('data', (chunk: Buffer) => (said[name] += chunk.toString()));
  return { child, said, ended: once(child, 'close').then(() => ({ ...said, code: child.exitCode })) };
}

/** Runs a shell command through a drill, and ends it afterwards. */
export async function drillCommand(
  home: TestHome,
  drill: string,
  command: string,
  env?: Record<string, string>,
) {
  const args = ['--json', '--drill', drill, '--stop', '--', 'sh', '-c', `exec >&2; ${command}`];
  const { code, stdout, stderr } = await quorateRun(home, args, env).ended;
  if (stdout === '') throw new Error(stderr);
  return { code, stderr, report: JSON.parse(stdout) as ProgramReport & { nodes: number } };
}
