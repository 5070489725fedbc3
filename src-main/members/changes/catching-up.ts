import type { MemberStatus } from '@shared/contract/members';
import { status } from '../../etcd/calls/maintenance';
import type { EtcdChannel } from '../../etcd/client/channel';
import { saveCommit } from './save-index';

/** After this long another entry is added, because the log may have gone back meanwhile. Milliseconds. */
const MARK_LASTS_MS = 10_000;

/** The end of the Raft log, just after an entry was added to it. */
interface Mark {
  readonly term: bigint;
  readonly index: bigint;
  readonly at: number;
}

/**
 * Finds out whether a learner receives the log now. etcd promotes any learner that has nine tenths of it, even one that is cut
 * off or has another history, and the quorum may then depend on that member.
 */
export class CatchingUp {
  readonly #marks = new WeakMap<object, Mark>();

  /**
   * Whether the learner with this `process` has an entry that was added for it. `voter` leads to another member, and `ask` asks the
   * learner. Fails as calls do.
   */
  async isDone(
    process: object,
    voter: EtcdChannel,
    ask: () => Promise<MemberStatus | null>,
  ): Promise<boolean> {
    const known = this.#marks.get(process);
    const mark = known && performance.now() - known.at < MARK_LASTS_MS ? known : await newMark(voter);
    this.#marks.set(process, mark);
    const own = await ask();
    const isDone = BigInt(own?.raftTerm ?? 0) >= mark.term && BigInt(own?.raftIndex ?? 0) >= mark.index;
    if (isDone) this.#marks.delete(process);
    return isDone;
  }
}

async function newMark(voter: EtcdChannel): Promise<Mark> {
  await saveCommit(voter);
  const { raftTerm, raftIndex } = await status(voter);
  return { term: raftTerm, index: raftIndex, at: performance.now() };
}
