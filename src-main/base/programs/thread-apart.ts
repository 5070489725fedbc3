import { type ChildProcess, type Serializable, spawn } from 'node:child_process';
import { EventEmitter } from 'node:events';
import { dirname, join } from 'node:path';
import type { ResourceLimits } from 'node:worker_threads';
import { stdioApart } from './inherited';
import { asNode } from './as-node';

/** What the process sends: an acknowledgement, a message from its thread, or the bug that ended it. */
export type Told =
  | { readonly received: true }
  | { readonly message: unknown }
  | { readonly error: { message: string; stack: string | undefined } };

/**
 * A `Worker` in a process of its own, with its events `message`, `error` and `exit`. V8 aborts the whole process when a thread
 * asks for much memory near its limit, and nothing stops a thread inside `JSON.parse` or while it compiles a regular expression.
 */
export class ThreadApart extends EventEmitter {
  readonly #child: ChildProcess;
  readonly #ended: Promise<unknown>;
  #hasReceived = false;

  /** `thread-process.ts` is built as `apart.js`, in the same folder as `file`. */
  constructor(file: string, { resourceLimits }: { readonly resourceLimits: ResourceLimits }) {
    super();
    const program = join(dirname(file), 'apart.js');
    const child = spawn(process.execPath, [program, file, JSON.stringify(resourceLimits)], {
      env: asNode(),
      serialization: 'advanced',
      stdio: stdioApart('ignore', 'ignore', 'ignore', 'ipc'),
      windowsHide: true,
    });
    this.#child = child;
    child.on('error', (error) => this.emit('error', error));
    child.on('message', (told: Told) => {
      if ('received' in told) this.#hasReceived = true;
      else if ('error' in told) this.emit('error', Object.assign(new Error(), told.error));
      else this.emit('message', told.message);
    });
    this.#ended = new Promise((resolve) => child.once('close', () => resolve(this.emit('exit'))));
  }

  /** Whether the last message has reached the process. If not, it cannot be the reason why the process ended. */
  get hasReceived(): boolean {
    return this.#hasReceived;
  }

  /** A message that cannot be sent is lost with the process, which `exit` tells. */
  postMessage(message: unknown): void {
    this.#hasReceived = false;
    if (this.#child.connected) this.#child.send(message as Serializable, () => undefined);
  }

  /** Resolves when the process is gone. */
  terminate(): Promise<unknown> {
    this.#child.kill('SIGKILL');
    return this.#ended;
  }
}
