import type { ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import { PassThrough, type Readable, type Writable } from 'node:stream';
import { truncated } from '../../base/bytes/truncate';
import { quoteWord } from '../../base/etcdctl/quote';
import { errorText, Failure, systemErrorCode } from '../../base/failure';
import { Listeners } from '../../base/listeners';
import { waitAtMost } from '../../base/live';
import { signalGroup } from '../../base/programs/process-group';
import { startProgram } from '../../base/programs/run';
import { type Environment, userEnvironment } from '../../base/programs/user-environment';
import type { Session } from '../carrier/reconnecting';

/** What a shell exits with when it does not find a program. */
const NOT_FOUND = 127;
const KEPT_LINES = 3;

export interface ProgramOptions {
  readonly environment: Environment;
  /** The arguments with which a user sees the same failure in a terminal. */
  readonly shown: readonly string[];
}

/** A running `ssh` or `kubectl`. It has no terminal to ask anything on, and ends with the app however that ends. */
export class RouteProgram implements Session {
  readonly stdin: Writable;
  /** Its owner must read it. */
  readonly stdout: Readable;
  readonly stderr: Readable;
  /** Resolves with its exit code when its messages have been read; null after a signal, or if it never ran. */
  readonly ended: Promise<number | null>;
  readonly #child: ChildProcess;
  readonly #words: readonly [string, ...string[]];
  readonly #messages = new Listeners<[string]>();
  #lastLines: readonly string[] = [];
  #isOpen = true;
  #isMissing = false;

  constructor(program: string, args: readonly string[], { environment, shown }: ProgramOptions) {
    const options = { environment: userEnvironment(environment, process.platform), isTied: true };
    const child = (this.#child = startProgram(program, args, 'pipe', options));
    this.#words = [program, ...shown];
    // A process that could not be started may have no streams.
    this.stdin = (child.stdin ?? new PassThrough()).on('error', () => undefined);
    this.stdout = child.stdout ?? new PassThrough().end();
    this.stderr = child.stderr ?? new PassThrough().end();
    const lines = createInterface(this.stderr).on('line', (line) => this.#hear(line));
    const read = new Promise((resolve) => lines.once('close', resolve));
    this.ended = new Promise<number | null>((resolve) => {
      child.once('exit', resolve).on('error', (error) => {
        this.#isMissing = systemErrorCode(error) === 'ENOENT';
        this.#hear(errorText(error));
        resolve(null);
      });
    }).then(async (code) => {
      this.#isOpen = false;
      // A program that it has started may keep the pipe open.
      await waitAtMost(read, 500);
      this.#isMissing ||= code === NOT_FOUND && /\bexec: .*not found/.test(this.said);
      return code;
    });
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** Its last messages, without debugging output. */
  get said(): string {
    return this.#lastLines.join(' ');
  }

  /** Resolves at the next message that matches; never, if none does. */
  says(pattern: RegExp): Promise<void> {
    return new Promise((resolve) => this.#messages.add((line) => pattern.test(line) && resolve()));
  }

  /** Why it has ended. */
  failure(): Failure {
    const [program] = this.#words;
    if (this.#isMissing) return new Failure('ROUTE_PROGRAM_MISSING', { program });
    const command = this.#words.map((word) => quoteWord(word)).join(' ');
    const detail = this.said || String(this.#child.signalCode ?? this.#child.exitCode);
    return new Failure('ROUTE_PROGRAM_FAILED', { program, detail, command });
  }

  /** Resolves as `sign` does, and fails with `failure` if the program ends first. */
  async reaches<T>(sign: Promise<T>): Promise<T> {
    const reached = await Promise.race([sign.then((value) => ({ value })), this.ended.then(() => null)]);
    if (reached === null) throw this.failure();
    return reached.value;
  }

  /** Kills it together with the programs that it has started. */
  async dispose(): Promise<void> {
    const { pid } = this.#child;
    if (this.#isOpen && pid !== undefined && !signalGroup(pid, 'SIGKILL')) this.#child.kill('SIGKILL');
    this.#isOpen = false;
    await this.ended;
    for (const pipe of this.#child.stdio) pipe?.destroy();
  }

  #hear(line: string): void {
    if (!/^(debug\d:|OpenSSH_|Authenticated to |\s*$)/.test(line))
      this.#lastLines = [...this.#lastLines, truncated(line.trim())].slice(-KEPT_LINES);
    this.#messages.emit(line);
  }
}
