import type { ChildProcess } from 'node:child_process';
import { stripVTControlCharacters } from 'node:util';
import type { ProgramOutput } from '@shared/contract/program-drills';
import { exitStatusOf } from '../../base/programs/exit-status';
import type { Disposable } from '../../base/lifecycle';
import { type LiveValue, waitAtMost } from '../../base/live';
import { killMarked } from '../../base/programs/marked-processes';
import { signalGroup } from '../../base/programs/process-group';
import { startProgram } from '../../base/programs/run';
import { RUN_VARIABLE } from '../../base/programs/run-variable';
import { type Shell, userShell } from '../../base/programs/shell';
import type { Environment } from '../../base/programs/user-environment';

/** So many characters of its output are kept. */
const MAX_OUTPUT = 50_000;
/** From SIGTERM to SIGKILL. Milliseconds. */
const GRACE_MS = 2000;
/** What a shell reports of a program that it cannot run. */
const NOT_RUN = 126;

interface Launch {
  readonly command: string;
  readonly folder: string;
  readonly environment: Environment;
  /** Marks its processes, and leads a `quorate` among them to this engine. */
  readonly dataFolder: string;
}

/** A command line in the user's shell. Disposing of it ends all its descendants. If the app is killed, its process group ends. */
export class ShellProgram implements Disposable {
  /** Its exit status. Never rejects. */
  readonly ended: Promise<number>;
  readonly #child: ChildProcess;
  readonly #dataFolder: string;
  /** Resolves when its children have ended, too. */
  readonly #closed: Promise<unknown>;
  #isClosed = false;

  /** Throws TERMINAL_UNAVAILABLE. */
  constructor({ command, folder, environment, dataFolder }: Launch, output: LiveValue<ProgramOutput>) {
    const shell = userShell(environment);
    const child = startProgram(shell.path, [...flagsOf(shell), command], 'ignore', {
      environment: { ...environment, [RUN_VARIABLE]: dataFolder },
      folder,
      isTied: true,
    });
    const print = (more: string) => {
      // A progress bar redraws its line after a carriage return.
      const text = output.value.text + stripVTControlCharacters(more).replace(/\r\n?/g, '\n');
      output.value = { text: text.slice(-MAX_OUTPUT), isCut: output.value.isCut || text.length > MAX_OUTPUT };
    };
    for (const stream of [child.stdout, child.stderr]) stream?.setEncoding('utf8').on('data', print);
    this.#child = child;
    this.#dataFolder = dataFolder;
    this.#closed = new Promise((resolve) => child.once('close', resolve)).then(() => (this.#isClosed = true));
    this.ended = new Promise((resolve) => {
      child.once('exit', (code, signal) => resolve(exitStatusOf(code, signal)));
      child.on('error', (error) => {
        print(error.message);
        resolve(NOT_RUN);
      });
    });
  }

  async dispose(): Promise<void> {
    const { pid, stdout, stderr } = this.#child;
    if (pid !== undefined && !this.#isClosed) {
      signalGroup(pid, 'SIGTERM');
      await waitAtMost(this.#closed, GRACE_MS);
      signalGroup(pid, 'SIGKILL');
    }
    // A daemon has left the group.
    await killMarked(this.#dataFolder, []);
    stdout?.destroy();
    stderr?.destroy();
  }
}

function flagsOf({ kind }: Shell): readonly string[] {
  // On macOS, an app gets the user's PATH only from the profile.
  return process.platform === 'darwin' && kind !== 'other' ? ['-l', '-c'] : ['-c'];
}
