import { setMaxListeners } from 'node:events';
import type { Command, OptionValues } from 'commander';
import { DisposableStore } from '../../src-main/base/lifecycle';
import { anyProblem } from './any-problem';
import { COULD_NOT_RUN, FINE, INTERRUPTED } from './exit';
import { Output } from './output';

/** What a command gets. */
export interface Invocation<Options = object> {
  readonly args: readonly string[];
  readonly options: Options;
  readonly output: Output;
  /** Aborted by Ctrl+C, SIGTERM, SIGHUP and a closed stdout. Pass it to whatever waits: what is thrown after it is not shown. */
  readonly signal: AbortSignal;
  /** Disposed of when the command has ended, in whatever way. */
  readonly parts: DisposableStore;
}

/** A command. It returns its exit code, or throws a `CommandError` or a failure of the engine. */
export type Run<Options> = (invocation: Invocation<Options>) => Promise<number>;

/** The action for commander that loads a command only when it runs. It leaves the exit code in `process.exitCode`. */
export function onDemand<Options>(load: () => Promise<Run<Options>>): (this: Command) => Promise<void> {
  return async function () {
    const options = this.opts<Options & OptionValues>();
    const output = new Output(options['json'] === true);
    const parts = new DisposableStore();
    const signal = interruption();
    try {
      const run = await load();
      process.exitCode = await run({ args: this.args, options, output, signal, parts }).finally(() =>
        parts.dispose(),
      );
    } catch (error) {
      process.exitCode = signal.aborted ? codeAfter(signal) : await report(error, output);
    }
    output.endProgress();
  };
}

async function report(error: unknown, output: Output): Promise<number> {
  output.problem(await anyProblem(error));
  return COULD_NOT_RUN;
}

const CLOSED_PIPE = new Error('EPIPE');

/** A reader that has seen enough, such as `head`, is no failure. */
const codeAfter = (signal: AbortSignal) => (signal.reason === CLOSED_PIPE ? FINE : INTERRUPTED);

/** A signal that goes to several processes arrives twice within this time, because npm passes it on. Milliseconds. */
const ECHO_MS = 500;

/** The first signal ends a command cleanly. Ending at once may leave nodes running, so only a later Ctrl+C does that. */
function interruption(): AbortSignal {
  const abort = new AbortController();
  // Every call in flight listens to it.
  setMaxListeners(0, abort.signal);
  let since = Infinity;
  for (const name of ['SIGHUP', 'SIGINT', 'SIGTERM'])
    process.on(name, () => {
      if (name === 'SIGINT' && Date.now() - since > ECHO_MS) process.exit(INTERRUPTED);
      since = Math.min(since, Date.now());
      abort.abort();
    });
  process.stdout.on('error', () => abort.abort(CLOSED_PIPE));
  return abort.signal;
}
