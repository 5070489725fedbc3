import { LazyThread } from '../base/pace/lazy-thread';
import type { TaskInput, TaskName, TaskOutput } from './decoding/tasks';

/** Runs the tasks of the values, by their names, in a `LazyThread`. */
export class TaskThread {
  readonly #thread: LazyThread;

  constructor(...options: ConstructorParameters<typeof LazyThread>) {
    this.#thread = new LazyThread(...options);
  }

  /** VALUE_TOO_COMPLEX when the task runs out of time or memory. */
  run<N extends TaskName>(name: N, input: TaskInput<N>, signal?: AbortSignal): Promise<TaskOutput<N>> {
    const here = async (): Promise<TaskOutput<N>> => (await import('./decoding/tasks')).runTask(name, input);
    return this.#thread.run([name, input], here, signal);
  }

  dispose(): Promise<void> {
    return this.#thread.dispose();
  }
}
