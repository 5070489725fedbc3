import type { CommandArea, CommandCaveat } from '@shared/contract/etcdctl';
import type { FailureValue } from '@shared/contract/base/failures';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { failureOf } from '../failure';

/** An `etcdctl` command without its connection flags. Bytes that are not text are passed as bytes. */
export interface EtcdctlCommand {
  /** The command and its sub-commands, such as `get` or `lease`, `grant`. */
  readonly words: readonly string[];
  /** Each as `--name` or `--name=value`. */
  readonly flags?: readonly string[];
  /** Positional arguments: keys, values, IDs. */
  readonly args?: readonly (string | Uint8Array)[];
  /** The text on standard input. */
  readonly stdin?: string | Uint8Array;
  /** Why etcdctl cannot do it; the line then only shows what was done. */
  readonly caveat?: CommandCaveat;
}

/** An action in a window, and the etcdctl command for it. */
export interface RecordedAction {
  readonly connection: ConnectionRef;
  readonly area: CommandArea;
  readonly command: EtcdctlCommand;
}

/** Records actions for the command log. Never fails. */
export interface Recorder {
  /** `failure` is null when the action succeeded. */
  record(action: RecordedAction, failure: FailureValue | null): void;
}

/**
 * Runs `run` and records how it ended. Does not record an action that was cancelled or not sent, unless it `isPartlyDone`.
 * Also skips a result for which `isDone` returns false: nothing was done, and the command would do it.
 */
export async function recorded<T>(
  recorder: Recorder,
  { isPartlyDone, ...action }: RecordedAction & { readonly isPartlyDone?: () => boolean },
  run: () => Promise<T>,
  isDone: (result: T) => boolean = () => true,
): Promise<T> {
  try {
    const result = await run();
    if (isDone(result)) recorder.record(action, null);
    return result;
  } catch (error) {
    const failure = failureOf(error);
    const isWithdrawn = failure.code === 'CANCELLED' || failure.code === 'NOT_SENT';
    if (!isWithdrawn || isPartlyDone?.()) recorder.record(action, failure);
    throw error;
  }
}
