import { Failure, isFailure } from '../failure';
import type { HelperName } from './helper-entries';
import { IsolatedWorker } from './isolated-worker';
import type { Launcher } from './launcher';

/** Time limits for a task, for a task whose caller has cancelled, and for an idle worker. Milliseconds. */
const LIMITS = { task: 30_000, abandoned: 500, idle: 120_000 };
const resourceLimits = { maxOldGenerationSizeMb: 1024 };

/** Runs tasks one at a time in a `IsolatedWorker`, which starts with the first task and ends when it is idle. */
export class LazyThread {
  readonly #launcher: Launcher;
  readonly #name: HelperName;
  readonly #limits: typeof LIMITS;
  readonly #disposed = new AbortController();
  #worker: IsolatedWorker | null = null;
  #last: Promise<unknown> = Promise.resolve();
  #idle: NodeJS.Timeout | undefined;
  /** Whether the last task was too complex. */
  #hasFailed = false;

  constructor(launcher: Launcher, name: HelperName, limits = LIMITS) {
    this.#launcher = launcher;
    this.#name = name;
    this.#limits = limits;
  }

  /**
   * VALUE_TOO_COMPLEX when the task runs out of time or memory. The next one then gets a new thread,
   * and so does a task whose thread was killed or frozen before it.
   */
  run<T>(task: unknown, signal?: AbortSignal, limitMs = this.#limits.task): Promise<T> {
    const attempt = async (): Promise<T> => {
      signal?.throwIfAborted();
      this.#disposed.signal.throwIfAborted();
      const used = this.#worker;
      this.#worker ??= this.#start();
      // On a busy machine, starting the process can take longer than a short limit. In a run of complex tasks, that is not the cause.
      const withinMs = used || this.#hasFailed ? limitMs : Math.max(limitMs, this.#limits.task);
      this.#hasFailed = false;
      try {
        return await this.#ask<T>(this.#worker, task, withinMs, signal);
      } catch (error) {
        if (used && !used.hasReceived) return attempt();
        this.#hasFailed = isFailure(error);
        throw error;
      }
    };
    const result = this.#last.then(attempt);
    // Drops the result, so that it can be garbage collected.
    this.#last = Promise.allSettled([result]).then(() => undefined);
    return result;
  }

  /** A thread that ends between two tasks is forgotten. */
  #start(): IsolatedWorker {
    const worker = new IsolatedWorker(this.#launcher, this.#name, resourceLimits);
    const forget = () => {
      if (this.#worker === worker) void this.#end();
    };
    return worker.on('exit', forget).on('error', forget);
  }

  async #ask<T>(worker: IsolatedWorker, task: unknown, limitMs: number, signal?: AbortSignal): Promise<T> {
    clearTimeout(this.#idle);
    const endIn = (ms: number) => setTimeout(() => void this.#end(), ms).unref();
    const timers = [endIn(limitMs)];
    const abandon = () => timers.push(endIn(this.#limits.abandoned));
    signal?.addEventListener('abort', abandon);
    try {
      return await answerOf<T>(worker, task);
    } catch (error) {
      await this.#end();
      signal?.throwIfAborted();
      throw error;
    } finally {
      signal?.removeEventListener('abort', abandon);
      timers.forEach(clearTimeout);
      if (this.#worker) this.#idle = endIn(this.#limits.idle);
    }
  }

  async #end(): Promise<void> {
    const worker = this.#worker;
    this.#worker = null;
    clearTimeout(this.#idle);
    await worker?.terminate();
  }

  dispose(): Promise<void> {
    this.#disposed.abort();
    return this.#end();
  }
}

function answerOf<T>(worker: IsolatedWorker, task: unknown): Promise<T> {
  return new Promise((resolve, reject) => {
    const ended = () => reject(new Failure('VALUE_TOO_COMPLEX', {}));
    worker.once('exit', ended).once('error', reject);
    worker.once('message', (answer: T) => {
      worker.off('exit', ended).off('error', reject);
      resolve(answer);
    });
    worker.postMessage(task);
  });
}
