import { keepsStatus } from '@shared/contract/members';
import { KV } from '../etcd/gen/kv_pb';
import type { EtcdChannel } from '../etcd/client/channel';
import type { MemberProbe } from './probe';

/** After this time, followers have noticed a dead leader themselves. Milliseconds. */
const NOTICED_MS = 4000;

/**
 * Where members hide their status, any member that falls silent may have been the leader. A linearizable read tells: it takes a round
 * trip if the leader lives, and otherwise lasts until the next one is elected. It needs no user, because etcd asks the quorum before it refuses.
 */
export class HiddenElection {
  #hiding: readonly MemberProbe[] = [];
  #isChecking = false;

  get mayBeUnderWay(): boolean {
    return this.#isChecking;
  }

  /** Call this after each change of a row. */
  look(probes: readonly MemberProbe[]): void {
    const hasLostOne = this.#hiding.some(({ row }) => row.failure !== null && !keepsStatus(row));
    this.#hiding = probes.filter(({ row }) => keepsStatus(row));
    if (!hasLostOne || this.#isChecking) return;
    this.#isChecking = true;
    // One of them may be a learner, which refuses at once.
    const asked = this.#hiding.flatMap(({ channel }) => channel ?? []).slice(0, 2);
    void Promise.allSettled(asked.map(read)).then(() => (this.#isChecking = false));
  }
}

function read(channel: EtcdChannel): Promise<unknown> {
  const options = { anonymous: true, maxBytes: 4096, deadlineMs: channel.timeouts.answerMs(NOTICED_MS) };
  return channel.unary(KV.method.range, { key: Uint8Array.of(0), countOnly: true }, options);
}
