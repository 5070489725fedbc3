import { withoutRemoved } from '@shared/contract/nodes';
import type { LocalNode } from '../node/node';
import { allServe, untilServing } from '../node/until-serving';
import type { Busy } from './busy';
import { restartable } from './lost-data';

/** How long a close waits for actions that are under way. The app has 5 s in all. Milliseconds. */
const FINISH_MS = 3000;
/** During a close, a node gets at most this long to stop, which leaves time to start it again. Milliseconds. */
const STOP_MS = 1000;

/** What it needs of its cluster. */
interface Kept {
  readonly nodes: readonly LocalNode[];
  readonly busy: Busy;
  /** Whether it is set to keep running. */
  readonly isKept: () => boolean;
  readonly restart: (node: LocalNode) => Promise<void>;
  /** Throws when the cluster's etcd is gone or cannot read its data, so that no node could start. */
  readonly refuseUnusableEtcd: () => Promise<unknown>;
  /** Never fails. */
  readonly stop: (nodes: readonly LocalNode[]) => Promise<void>;
  /** Starts nodes although the app closes. */
  readonly launch: (nodes: readonly LocalNode[]) => Promise<unknown>;
}

/** Decides what happens to a cluster's nodes when the app closes: they stop, or keep running with direct links. */
export class KeepRunning {
  readonly #cluster: Kept;
  #isClosing = false;
  #isFinishing = false;

  constructor(cluster: Kept) {
    this.#cluster = cluster;
  }

  /** Nodes that are to live without the app must reach each other without it. A single node needs no other. */
  get hasDirectLinks(): boolean {
    return this.#cluster.isKept() && this.#cluster.nodes.length > 1;
  }

  /** Whether the app closes, but actions under way may still start nodes. */
  get isFinishing(): boolean {
    return this.#isFinishing;
  }

  /** Restarts the nodes whose links are of the other kind, one after the other, as long as all of them serve. */
  async relink(): Promise<void> {
    const { nodes, restart } = this.#cluster;
    for (const node of nodes) {
      if (!(await allServe(withoutRemoved(nodes))) || this.#isClosing) return;
      if (node.isRemoved || node.isLinked !== this.hasDirectLinks) continue;
      await restart(node);
      await untilServing(node);
    }
  }

  /**
   * Stops the nodes, unless they are to keep running. Then a node whose links still go through the app starts again with direct
   * ones, if it can. Actions under way get 3 s to finish.
   */
  async close(): Promise<void> {
    const { busy, isKept, launch, nodes, stop } = this.#cluster;
    this.#isClosing = true;
    const finished = busy.untilIdle(FINISH_MS);
    if (!isKept()) {
      await stop(nodes);
      return finished;
    }
    this.#isFinishing = true;
    await this.#hurry(finished);
    this.#isFinishing = false;
    const toRestart = await this.#toRestart();
    await this.#hurry(stop(toRestart));
    if (this.hasDirectLinks) await launch(toRestart);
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

  /** The nodes that need direct links, and could start again. */
  async #toRestart(): Promise<readonly LocalNode[]> {
    const { nodes, refuseUnusableEtcd } = this.#cluster;
    const linked = nodes.filter(({ isLinked }) => isLinked);
    if (!this.hasDirectLinks || linked.length === 0) return [];
    return refuseUnusableEtcd().then(
      () => restartable(linked, nodes),
      () => [],
    );
  }
}
