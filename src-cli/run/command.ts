import type { ChildProcess } from 'node:child_process';
import { isatty } from 'node:tty';
import spawn from 'cross-spawn';
import { exitStatusOf } from '../../src-main/base/programs/exit-status';
import { errorText, systemErrorCode } from '../../src-main/base/failure';
import { unmarkedDescendants } from '../../src-main/base/programs/marked-processes';
import type { ThrowawayHost } from '../../src-main/control/throwaway-host';
import type { Output } from '../frame/output';
import { texts } from '../texts/index';

export interface RunningCommand {
  /** Its status as a shell reports it: 128 + n after a signal, 127 if it was not found, and 126 if it could not be started. */
  readonly ended: Promise<number>;
  /** Asks it to end, and kills it if it does not. */
  readonly stop: () => void;
}

interface Around {
  readonly host: Pick<ThrowawayHost, 'folder' | 'setProcesses'>;
  readonly output: Output;
}

const [NOT_EXECUTABLE, NOT_FOUND] = [126, 127];
/** How long a command may take to end after a signal. `docker stop` and GitHub Actions kill this process after 10 s. Milliseconds. */
const GRACE_MS = 5000;

/**
 * Starts the user's command without a shell. It shares this process's stdio and process group, so that the terminal treats it as if the
 * user had typed it.
 */
export function startCommand(
  [file = '', ...args]: readonly string[],
  env: NodeJS.ProcessEnv,
  { host, output }: Around,
): RunningCommand {
  const notStarted = (error: unknown) => reportNotStarted(file, error, output);
  let child: ChildProcess;
  try {
    // On Windows, npm and many other commands are batch files, which Node itself does not start.
    child = spawn(file, args, { env, stdio: 'inherit' });
  } catch (error) {
    return { ended: Promise.resolve(notStarted(error)), stop: () => undefined };
  }
  const own = child.pid === undefined ? [] : [child.pid];
  let unmarked: readonly number[] = [];
  host.setProcesses(own);
  const ended = new Promise<number>((resolve) => {
    child.on('error', (error) => resolve(notStarted(error)));
    child.once('exit', (code, signal) => resolve(exitStatusOf(code, signal)));
  }).finally(() => host.setProcesses(unmarked));
  const end = (signal: NodeJS.Signals) => {
    if (child.exitCode !== null || child.signalCode !== null) return;
    // The signal may end the command without its children, and those with an environment of their own would be lost.
    unmarked = unmarkedDescendants(host.folder, own);
    child.kill(signal);
    setTimeout(() => child.kill('SIGKILL'), GRACE_MS).unref();
  };
  process.on('SIGHUP', end).on('SIGTERM', end);
  // A terminal sends Ctrl+C to the command, too. Many programs take a second one as an order to skip their clean-up.
  if (![0, 1, 2].some(isatty)) process.on('SIGINT', end);
  return { ended, stop: () => end('SIGTERM') };
}

function reportNotStarted(file: string, error: unknown, output: Output): number {
  const say = texts.run;
  if (file === '' || systemErrorCode(error) === 'ENOENT') {
    output.problem({ code: 'COMMAND_NOT_FOUND', message: say.notFound(file), next: say.noShell });
    return NOT_FOUND;
  }
  const message = say.notExecutable(file, systemErrorCode(error) ?? errorText(error));
  output.problem({ code: 'COMMAND_NOT_EXECUTABLE', message, next: say.makeExecutable });
  return NOT_EXECUTABLE;
}
