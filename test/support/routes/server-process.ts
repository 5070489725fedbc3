import assert from 'node:assert';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Disposable } from '../../../src-main/base/lifecycle';
import { until } from '../until';

/** A program that runs until it is disposed of. */
export interface ServerProcess extends Disposable {
  readonly pid: number;
  /** All that it has printed. */
  output(): string;
  dispose(): Promise<void>;
}

/** Starts a server, and waits until `isUp` says so. */
export async function startServer(
  program: string,
  args: readonly string[],
  isUp: (output: string) => boolean | Promise<boolean>,
): Promise<ServerProcess> {
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'] });
  await once(child, 'spawn');
  const ended = once(child, 'exit');
  let output = '';
  for (const pipe of [child.stdout, child.stderr])
    pipe.on('data', (chunk: Buffer) => (output += chunk.toString()));
  const dispose = async () => {
    child.kill('SIGKILL');
    await ended;
  };
  try {
    await until(
      () => `${program} starts: ${output}`,
      async () => child.exitCode !== null || isUp(output),
    );
    if (child.exitCode !== null) throw new Error(`${program} ended: ${output}`);
  } catch (error) {
    await dispose();
    throw error;
  }
  assert(child.pid);
  return { pid: child.pid, output: () => output, dispose };
}
