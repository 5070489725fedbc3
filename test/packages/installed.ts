import { execFile } from 'node:child_process';
import { mkdtemp, readdir, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { afterAll } from 'vitest';
import { firstEtcd } from '../support/etcd/etcd';
import { etcdctlAt } from '../support/etcd/etcdctl';

/** Runs a program to its end, and returns what it printed. Fails unless its exit code is 0. */
export async function output(
  program: string,
  args: readonly string[],
  options: { cwd?: string; env?: NodeJS.ProcessEnv } = {},
): Promise<string> {
  return (await promisify(execFile)(program, args, options)).stdout;
}

/** A folder outside the checkout, for the whole test file. */
export async function scratchFolder(): Promise<string> {
  const folder = await realpath(await mkdtemp(join(tmpdir(), 'quorate-package-')));
  afterAll(() => rm(folder, { recursive: true, force: true }));
  return folder;
}

/** Builds a package without compression, which takes most of the time. Returns its file. */
export async function buildPackage(format: string, folder: string): Promise<string> {
  const env = { ...process.env, ELECTRON_BUILDER_COMPRESSION_LEVEL: '0' };
  await output('npm', ['run', 'package', '--', format, '--out', folder], { env });
  return join(folder, (await readdir(folder)).find((name) => name.endsWith(`.${format}`)) ?? 'none');
}

/** Runs the workflow's journey with a command, and perhaps the app. Returns its report. */
export function journey(env: NodeJS.ProcessEnv, ...programs: string[]): Promise<string> {
  return output(process.execPath, [resolve('scripts/journey.mjs'), ...programs], { env });
}

export function withoutDisplay(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  return { ...env, DISPLAY: undefined, WAYLAND_DISPLAY: undefined };
}

/** Starts a cluster with the command, and returns an etcdctl for it. */
export async function up(command: string, env: NodeJS.ProcessEnv): Promise<ReturnType<typeof etcdctlAt>> {
  const { endpoints } = JSON.parse(await output(command, ['up', '--json'], { env }));
  return etcdctlAt(firstEtcd().folder, endpoints);
}
