import { errorText, Failure } from '../base/failure';
import { FOLDER_TAKEN } from '../base/host/exit-codes';
import type { DisposableStore } from '../base/lifecycle';

/** What a shell reports of a program that Ctrl+C ended. */
const INTERRUPTED = 130;
/** A signal that goes to several processes arrives twice within this time, because `npm start` passes it on. Milliseconds. */
const ECHO_MS = 500;

/** The exit code of a host that could not start. */
export function exitCodeOf(error: unknown): number {
  return error instanceof Failure && error.code === 'DATA_FOLDER_LOCKED' ? FOLDER_TAKEN : 1;
}

/** Ends a host that runs in plain Node, with a line on stderr. */
export function fail(line: string, code: number): never {
  process.stderr.write(`${line}\n`);
  process.exit(code);
}

/**
 * Returns the function that disposes of `store` and exits. The first signal calls it, too, and `stopping` says so. Ending at
 * once leaves the nodes running, so only a later Ctrl+C does that. SIGHUP comes when the terminal is closed.
 */
export function endOnSignals(store: DisposableStore, stopping?: () => void): () => void {
  let endingSince: number | null = null;
  const end = (signal?: NodeJS.Signals) => {
    if (endingSince !== null) {
      if (signal === 'SIGINT' && performance.now() - endingSince > ECHO_MS) process.exit(INTERRUPTED);
      return;
    }
    endingSince = performance.now();
    stopping?.();
    store.dispose().then(
      () => process.exit(0),
      (error: unknown) => fail(errorText(error), 1),
    );
  };
  process.on('SIGHUP', end);
  process.on('SIGINT', end);
  process.on('SIGTERM', end);
  return end;
}
