import type { ChildProcess, Serializable } from 'node:child_process';
import { EventEmitter } from 'node:events';
import type { ResourceLimits } from 'node:worker_threads';
import type { HelperName } from './helper-entries';
import type { Launcher } from './launcher';

/** What the process sends: an acknowledgement, a message from its thread, or the bug that ended it. */
export type WorkerMessage =
  | { readonly received: true }
  | { readonly message: unknown }
  | { readonly error: { message: string; stack: string | undefined } };

/**
 * A `Worker` in a child process, with the same `message`, `error` and `exit` events. A thread alone is not enough: V8
 * aborts the whole process when a thread makes a large allocation near its limit, and cannot interrupt `JSON.parse` or
 * the compilation of a regular expression.
 */
export class IsolatedWorker extends EventEmitter {
  readonly #child: ChildProcess;
  readonly #ended: Promise<unknown>;
  #hasReceived = false;

  constructor(launcher: Launcher, name: HelperName, resourceLimits: ResourceLimits) {
    super();
    const child = launcher.process('isolated-worker', {
      args: [name, JSON.stringify(resourceLimits)],
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    });
    this.#child = child;
    child.on('error', (error) => this.emit('error', error));
    child.on('message', (sent: WorkerMessage) => {
      if ('received' in sent) this.#hasReceived = true;
      else if ('error' in sent) this.emit('error', Object.assign(new Error(), sent.error));
      else this.emit('message', sent.message);
    });
    this.#ended = new Promise((resolve) => child.once('close', () => resolve(this.emit('exit'))));
  }

  /** Whether the last message has reached the process. If not, it cannot be the reason why the process ended. */
  get hasReceived(): boolean {
    return this.#hasReceived;
  }

  /** Drops the message when the process is gone; the `exit` event reports that. */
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
