import type { Cluster } from '@shared/contract/local';
import type { BusyAction } from '@shared/contract/base/reasons';
import { Failure } from '../../base/failure';
import { pause } from '../../base/live';

type ClusterAction = NonNullable<Cluster['busy']>;
/** What can be done to one node. */
export type NodeBusy = Exclude<BusyAction, 'deleting' | 'upgrading' | 'download' | 'package'>;

const CLUSTER_ACTIONS: readonly ClusterAction[] = ['starting', 'stopping', 'deleting', 'upgrading'];
const LOOK_AGAIN_MS = 10;

/**
 * The actions under way on one cluster: either one on the whole cluster, or one on each of several nodes. Any
 * other is refused with BUSY, except that a stop of the cluster waits its turn.
 */
export class Busy {
  readonly #nodes = new Map<string, NodeBusy>();
  readonly #clusterName: () => string;
  readonly #changed: () => void;
  #cluster: ClusterAction | null = null;
  #isStopWaiting = false;
  #interrupted = new AbortController();

  constructor(clusterName: () => string, changed: () => void) {
    this.#clusterName = clusterName;
    this.#changed = changed;
  }

  /** A stop counts from the moment it is asked for. */
  get cluster(): ClusterAction | null {
    return this.#isStopWaiting ? 'stopping' : this.#cluster;
  }

  has(node: string): boolean {
    return this.#nodes.has(node);
  }

  /** Whether no action is under way on that node or on the whole cluster. */
  allows(node: string): boolean {
    return this.cluster === null && !this.#nodes.has(node);
  }

  /** Runs `work` while keeping other actions off the cluster and its nodes. `stopCluster` aborts its signal. */
  async onCluster(action: ClusterAction, work: (signal: AbortSignal) => Promise<void>): Promise<void> {
    this.refuseAny();
    this.#interrupted = new AbortController();
    this.#cluster = action;
    this.#changed();
    try {
      await work(this.#interrupted.signal);
    } finally {
      this.#cluster = null;
      this.#changed();
    }
  }

  /** Runs `work` while keeping other actions off that node and off the whole cluster. */
  async onNode(name: string, action: NodeBusy, work: () => Promise<void>): Promise<void> {
    this.refuseDuring(...CLUSTER_ACTIONS);
    const other = this.#nodes.get(name);
    if (other !== undefined) throw new Failure('BUSY', { name, action: other });
    this.#nodes.set(name, action);
    this.#changed();
    try {
      await work();
    } finally {
      this.#nodes.delete(name);
      this.#changed();
    }
  }

  /**
   * Runs a stop of the cluster as `onCluster` does, but after a start or the actions on nodes that are under way. A start is asked
   * to end as soon as it safely can. `accepted` is called at once.
   */
  async stopCluster(accepted: () => void, work: () => Promise<void>): Promise<void> {
    this.refuseDuring('stopping', 'deleting');
    this.#isStopWaiting = true;
    accepted();
    this.#changed();
    this.#interrupted.abort();
    while (this.#cluster !== null || this.#nodes.size > 0) await pause(LOOK_AGAIN_MS);
    this.#isStopWaiting = false;
    await this.onCluster('stopping', work);
  }

  /** Waits until no action is under way, for `limitMs` at most. */
  async untilIdle(limitMs: number): Promise<void> {
    const deadline = performance.now() + limitMs;
    while ((this.cluster !== null || this.#nodes.size > 0) && performance.now() < deadline)
      await pause(LOOK_AGAIN_MS);
  }

  /** Throws BUSY while any action is under way on the cluster or a node. */
  refuseAny(): void {
    this.refuseDuring(...CLUSTER_ACTIONS);
    for (const [name, other] of this.#nodes) throw new Failure('BUSY', { name, action: other });
  }

  /** Throws BUSY while one of these actions is under way on the cluster. */
  refuseDuring(...actions: readonly ClusterAction[]): void {
    const action = this.cluster;
    if (action !== null && actions.includes(action)) {
      throw new Failure('BUSY', { name: this.#clusterName(), action });
    }
  }
}
