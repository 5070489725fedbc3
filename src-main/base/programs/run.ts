import type { ChildProcess } from 'node:child_process';
import { spawn } from 'node:child_process';
import type { Readable } from 'node:stream';
import type { BinaryReason } from '@shared/contract/base/reasons';
import { truncated } from '../bytes/truncate';
import { signalGroup } from './process-group';
import { isolatedStdio } from './isolated-stdio';

export interface RunOptions {
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Its working directory; the app's by default. */
  readonly folder?: string | undefined;
  /** Its standard input; none by default. */
  readonly input?: Uint8Array | undefined;
  /** The program and its children are killed when they take longer. */
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
  /**
   * Whether to wait for its background children too, and to kill all of them when the app ends or is killed. Not on
   * Windows.
   */
  readonly isTied?: boolean;
}

/** Runs a program to its end and returns its output; throws a `RunError` that explains a failure. */
export type RunProgram = (file: string, args: readonly string[], options: RunOptions) => Promise<string>;

/** A program started, but failed, timed out or was cancelled. */
export class RunError extends Error {
  override readonly name = 'RunError';

  constructor(readonly reason: BinaryReason) {
    super(JSON.stringify(reason));
  }
}

const MAX_CHARACTERS = 64 * 1024;
/** In a process group of its own, a wrapper script can be ended together with its children. */
const ownGroup = process.platform !== 'win32';

/**
 * A guard kills the group when pipe 3 closes, which it does however the app ends. A child that redirects its output still
 * holds it as descriptor 9, and so is waited for.
 */
const TIE = '( (read _ <&3; kill -s KILL 0) >/dev/null 2>&1 & ); exec "$@" 3<&- 9>&1';

/** Starts a program with pipes for its output. Where there are process groups, it leads one of its own. */
export function startProgram(
  file: string,
  args: readonly string[],
  stdin: 'pipe' | 'ignore',
  { environment, folder, isTied }: Pick<RunOptions, 'environment' | 'folder' | 'isTied'>,
): ChildProcess {
  const options = { env: { ...environment }, cwd: folder, detached: ownGroup, windowsHide: true };
  const stdio = [stdin, 'pipe', 'pipe'] as const;
  if (!isTied || !ownGroup) return spawn(file, args, { ...options, stdio: isolatedStdio(...stdio) });
  const child = spawn('/bin/sh', ['-c', TIE, 'sh', file, ...args], {
    ...options,
    stdio: isolatedStdio(...stdio, 'pipe'),
  });
  const release = () => child.stdio[3]?.destroy();
  return child.once('exit', () => (child.stdout?.closed ? release() : child.stdout?.once('close', release)));
}

export const runProgram: RunProgram = (file, args, options) =>
  new Promise((resolve, reject) => {
    const { input, timeoutMs, signal } = options;
    const child = startProgram(file, args, input ? 'pipe' : 'ignore', options);
    child.once('error', (error) => {
      settle();
      reject(error);
    });
    // A program need not read its input.
    child.stdin?.on('error', () => undefined).end(input);
    const output = collect(child.stdout);
    const errors = collect(child.stderr);
    let ended: BinaryReason | null = null;
    const end = (why: BinaryReason) => {
      ended ??= why;
      if (child.pid !== undefined && !signalGroup(child.pid, 'SIGKILL')) child.kill('SIGKILL');
      // A process that left the group may still hold the pipes.
      child.stdout?.destroy();
      child.stderr?.destroy();
    };
    const cancel = () => end({ kind: 'cancelled' });
    const timer = setTimeout(() => end({ kind: 'not-within', seconds: timeoutMs / 1000 }), timeoutMs);
    const settle = () => {
      clearTimeout(timer);
      signal.removeEventListener('abort', cancel);
    };
    signal.addEventListener('abort', cancel);
    if (signal.aborted) cancel();
    child.once('close', (code, by) => {
      settle();
      if (ended !== null) reject(new RunError(ended));
      else if (code === 0) resolve(output());
      else reject(new RunError({ kind: 'ended', code, signal: by, detail: exitReason(errors() + output()) }));
    });
  });

/** The reason that etcd or one of its tools prints before a stack: as a Go panic, a text log line or a JSON log line. */
const FATAL_PATTERNS = [
  /^((?:panic|fatal error): .*)/m,
  /^\S+\tfatal\t\S+\t([^\t\n]*)/m,
  /^\{"level":"fatal",.*?"msg":"([^"]*)/m,
];

/** The fatal error in a program's output, or else its last non-empty line; '' when there is none. Cuts a long line. */
function exitReason(text: string): string {
  const [why = text.trim().split('\n').at(-1) ?? ''] = FATAL_PATTERNS.flatMap(
    (words) => words.exec(text)?.[1] ?? [],
  );
  return truncated(why.trim());
}

/** A process that could not be started may have no stream. */
function collect(stream: Readable | null): () => string {
  let text = '';
  stream?.setEncoding('utf8');
  stream?.on('data', (chunk: string) => {
    if (text.length < MAX_CHARACTERS) text += chunk;
  });
  return () => text;
}
