import type { MemberStatus } from '@shared/contract/members';

/** A healthy follower applies the first entry of a new term almost at once. Milliseconds. */
const STALLED_MS = 5000;

/** Notices a member that names a leader, but stays at one entry of an earlier term. It answers heartbeats, but cannot help to commit. */
export class Stall {
  #at: { readonly index: string | null; readonly since: number } | null = null;

  /** Takes what the member answers now, and the term in which the cluster has a leader. */
  isLasting(status: MemberStatus | null, leaderTerm: string | null, now = performance.now()): boolean {
    if (!status?.leader || !status.raftTerm || !leaderTerm || BigInt(status.raftTerm) >= BigInt(leaderTerm)) {
      this.#at = null;
      return false;
    }
    if (this.#at?.index !== status.raftAppliedIndex)
      this.#at = { index: status.raftAppliedIndex, since: now };
    return now - this.#at.since >= STALLED_MS;
  }
}
