import type { Launcher } from '../base/programs/launcher';
import { LazyThread } from '../base/programs/lazy-thread';
import type { TaskInput, TaskName, TaskOutput } from './decoding/tasks';

/** Viewing a value gets less time than saving one, so that a costly value does not stall browsing. Milliseconds. */
const LIMITS: Partial<Record<TaskName, number>> = {
  decode: 10_000,
  startOrDecode: 10_000,
  contents: 5000,
  previews: 5000,
  fields: 5000,
  field: 5000,
};

/**
 * Runs the tasks of the values, by their names, in a `LazyThread`. That has its own process, so a value that crashes a
 * decoder does not affect the engine.
 */
export class TaskThread {
  readonly #thread: LazyThread;

  constructor(launcher: Launcher, limits?: ConstructorParameters<typeof LazyThread>[2]) {
    this.#thread = new LazyThread(launcher, 'values', limits);
  }

  /** VALUE_TOO_COMPLEX when the task runs out of time or memory. */
  run<N extends TaskName>(name: N, input: TaskInput<N>, signal?: AbortSignal): Promise<TaskOutput<N>> {
    return this.#thread.run([name, input], signal, LIMITS[name]);
  }

  dispose(): Promise<void> {
    return this.#thread.dispose();
  }
}
