import type { Answer, Task } from './matching';
// Inline, because a browser does not check the hash of a worker's own file: see serve/pinned-page.ts.
import MatchingWorker from './worker?worker&inline';

/** Milliseconds. */
const LONGEST_MS = 5000;

/** Runs one task at a time in a worker. Nothing but the worker's end can stop a regular expression. */
export class Matcher {
  #worker: Worker | null = null;
  /** Answers the task that runs; null when there is none. */
  #settle: ((answer: Answer | null) => void) | null = null;

  /** Resolves to null when `stop` or the next task has ended this one. */
  run(task: Task): Promise<Answer | null> {
    if (this.#settle) this.stop();
    const worker = (this.#worker ??= new MatchingWorker());
    const timer = setTimeout(() => this.#end({ kind: 'refused', why: 'tooSlow' }), LONGEST_MS);
    worker.onmessage = ({ data }: MessageEvent<Answer>) => this.#settle?.(data);
    worker.onerror = () => this.#end({ kind: 'refused', why: 'failed' });
    worker.postMessage(task);
    return new Promise((resolve) => {
      this.#settle = (answer) => {
        clearTimeout(timer);
        this.#settle = null;
        resolve(answer);
      };
    });
  }

  /** Ends the worker and its task. */
  stop(): void {
    this.#end(null);
  }

  #end(answer: Answer | null): void {
    this.#worker?.terminate();
    this.#worker = null;
    this.#settle?.(answer);
  }
}
