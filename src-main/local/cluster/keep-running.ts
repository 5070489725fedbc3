import type { LocalNode } from '../node/node';
import type { Busy } from './busy';

/** How long a close waits for actions that are under way. The app has 5 s in all. Milliseconds. */
const FINISH_MS = 3000;
/** During a close, a node gets at most this long to stop, which leaves time for a restart to finish. Milliseconds. */
const STOP_MS = 1000;

/** What it needs of its cluster. */
interface Kept {
  readonly nodes: readonly LocalNode[];
  readonly busy: Busy;
  /** Whether it is set to keep running. */
  readonly isKept: () => boolean;
  /** Never fails. */
  readonly stop: () => Promise<void>;
}

/** Decides what happens to a cluster's nodes when the app closes: they stop, or keep running. */
export class KeepRunning {
  readonly #cluster: Kept;
  #isFinishing = false;

  constructor(cluster: Kept) {
    this.#cluster = cluster;
  }

  /** Whether the app closes, but actions under way may still start nodes. */
  get isFinishing(): boolean {
    return this.#isFinishing;
  }

  /** Stops the nodes, unless they are to keep running. Actions under way get 3 s to finish. */
  async close(): Promise<void> {
    const { busy, isKept, stop } = this.#cluster;
    const finished = busy.untilIdle(FINISH_MS);
    if (!isKept()) {
      await stop();
      return finished;
    }
    this.#isFinishing = true;
    await this.#hurry(finished);
    this.#isFinishing = false;
  }

  /** Waits for `work`, and kills the nodes that are slow to stop. One open watch can hold up etcd for 7 s. */
  async #hurry(work: Promise<void>): Promise<void> {
    const timer = setInterval(() => {
      // The stop that is under way reports a process that survives.
      for (const node of this.#cluster.nodes)
        if (node.isStopping) node.process?.signal('SIGKILL').catch(() => undefined);
    }, STOP_MS);
    await work.finally(() => clearInterval(timer));
  }
}
