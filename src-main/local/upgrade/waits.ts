import { withoutRemoved } from '@shared/contract/nodes';
import { outsideOf } from '@shared/contract/members';
import { compareMinors } from '@shared/etcd/versions';
import { isFailure } from '../../base/failure';
import { pause } from '../../base/live';
import { CatchingUp } from '../../members/changes/catching-up';
import type { LocalCluster } from '../cluster/cluster';
import { databaseOf, minorIn } from '../data/stored-versions';
import type { MemberCalls } from '../membership/member-calls';
import { hasVote } from '../node/member-of';
import type { LocalNode } from '../node/node';

const LOOK_MS = 100;
/** A node reads all of its database before it serves. Milliseconds. */
const COMES_UP_MS = 120_000;
/** The leader looks at the members' versions every few seconds. Milliseconds. */
const CONVERTS_MS = 30_000;
/** Nodes that have lost their leader for a moment find one within two election timeouts, and this. Milliseconds. */
const ELECTS_MS = 10_000;

/** What a rolling change waits for. Each wait says whether it came in time, and throws once the signal aborts. */
export class Waits {
  readonly #cluster: LocalCluster;
  readonly #calls: MemberCalls;
  readonly #signal: AbortSignal;
  readonly #catchingUp = new CatchingUp();

  constructor(cluster: LocalCluster, calls: MemberCalls, signal: AbortSignal) {
    this.#cluster = cluster;
    this.#calls = calls;
    this.#signal = signal;
  }

  /** Until each of these nodes is sound, or has no process. */
  sound(nodes: readonly LocalNode[]): Promise<boolean> {
    return this.#until(ELECTS_MS + this.#electionsMs, () =>
      nodes.every((node) => node.isSound || !node.lives),
    );
  }

  /** Until a node serves, and has an entry that was added after its start. Gives up as soon as it ends. */
  async caughtUp(node: LocalNode): Promise<boolean> {
    const isDone = async () => !node.lives || (node.serves && (await this.#hasLog(node)));
    return (await this.#until(COMES_UP_MS + this.#electionsMs, isDone)) && node.lives;
  }

  /** Until all nodes say that etcd has taken their data down to that minor version. */
  takenDown(version: string): Promise<boolean> {
    const isDown = (written: string | null | undefined) => !!written && compareMinors(written, version) <= 0;
    const { state, watch } = this.#cluster;
    return this.#until(CONVERTS_MS, async () => {
      await watch.observer.refresh();
      const stored = this.#members.map((node) => this.#calls.row(node)?.status?.storageVersion);
      return [...stored, state.value.dataVersion].every(isDown);
    });
  }

  /**
   * Until all nodes have saved that the cluster is of that minor version. A node that is stopped earlier would skip a version at the
   * next step. Does not wait while a member outside Quorate may hold the version back.
   */
  async takenUp(version: string): Promise<void> {
    if (outsideOf(this.#cluster.watch.observer.state.value).length > 0) return;
    // Before 3.6 no call tells it. A read that meets a write says nothing, and is repeated.
    const isUp = ({ dataFolder }: LocalNode) =>
      compareMinors(minorIn(databaseOf(dataFolder)) ?? '0.0', version) >= 0;
    await this.#until(
      CONVERTS_MS,
      () => this.#members.some(({ lives }) => !lives) || this.#members.every(isUp),
    );
    await this.#cluster.watch.observer.refresh();
  }

  get #members(): readonly LocalNode[] {
    return withoutRemoved(this.#cluster.nodes);
  }

  get #electionsMs(): number {
    return 2 * this.#cluster.record.tuning.electionMs;
  }

  async #hasLog(node: LocalNode): Promise<boolean> {
    if (!this.#members.some((other) => other !== node && hasVote(other))) return true;
    const statusNow = async () => {
      await this.#cluster.watch.observer.refresh(node.name);
      const row = this.#calls.row(node);
      return row?.failure === null ? row.status : null;
    };
    try {
      return await this.#calls.ask(node, (voter) =>
        this.#catchingUp.isDone(node.process ?? node, voter, statusNow),
      );
    } catch (error) {
      if (!isFailure(error)) throw error;
      return false;
    }
  }

  async #until(limitMs: number, isDone: () => boolean | Promise<boolean>): Promise<boolean> {
    const deadline = performance.now() + limitMs;
    while (!(await isDone())) {
      this.#signal.throwIfAborted();
      if (performance.now() > deadline) return false;
      await pause(LOOK_MS, this.#signal);
    }
    return true;
  }
}
