import { Failure } from '../../base/failure';
import { runProgram } from '../../base/programs/run';

const WITHIN_MS = 5000;

/** Sets a limit of a running process of this user, as `prlimit` from util-linux takes it. Throws DISK_FAULT_IMPOSSIBLE. */
export async function prlimit(pid: number, limit: string): Promise<void> {
  try {
    await runProgram('prlimit', ['--pid', String(pid), limit], {
      environment: process.env,
      timeoutMs: WITHIN_MS,
      signal: new AbortController().signal,
    });
  } catch (error) {
    throw new Failure('DISK_FAULT_IMPOSSIBLE', {}, { cause: error });
  }
}
