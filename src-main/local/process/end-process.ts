import { pause } from '../../base/live';
import type { NodeProcess } from './node-process';

/** How long the system may take to end a process after SIGKILL. Milliseconds. */
const KILL_LIMIT_MS = 10_000;

/** Sends SIGTERM, and SIGKILL after `graceMs`; with 0, only SIGKILL. Returns whether the process has ended. */
export async function endProcess(process: NodeProcess, graceMs: number): Promise<boolean> {
  const poll = new AbortController();
  void watchEnd(process, poll.signal);
  try {
    if (graceMs > 0 && (await process.signal('SIGTERM'))) {
      // A paused process handles the signal only after it resumes.
      if (process.pausedSince !== null) await process.signal('SIGCONT');
      if (await endsWithin(process, graceMs)) return true;
    }
    await process.signal('SIGKILL');
    return await endsWithin(process, KILL_LIMIT_MS);
  } finally {
    poll.abort();
  }
}

/** The system does not report the end of a process that is not our child, so poll while waiting. */
async function watchEnd(process: NodeProcess, signal: AbortSignal): Promise<void> {
  while (!signal.aborted && process.adopted && process.end === null) {
    // The table may be readable again in a moment; the caller has its own time limit.
    await process.look().catch(() => undefined);
    await pause(20, signal);
  }
}

async function endsWithin(process: NodeProcess, ms: number): Promise<boolean> {
  const waiting = new AbortController();
  await Promise.race([process.ended, pause(ms, waiting.signal)]);
  waiting.abort();
  return process.end !== null;
}
