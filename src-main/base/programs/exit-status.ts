import { constants } from 'node:os';

/** How a process ended, as a shell reports it: its exit code, or 128 + n after signal n. */
export function exitStatusOf(code: number | null, signal: NodeJS.Signals | null): number {
  return code ?? 128 + (signal ? constants.signals[signal] : 0);
}
