import type { MemberRow, MemberStatus } from '@shared/contract/members';

/** A healthy follower learns of a commit with the next heartbeat. Milliseconds. */
const STALLED_MS = 5000;

interface Lag {
  /** The latest answer. */
  readonly status: MemberStatus;
  /** When the member first answered from this place in the log while its leader was ahead. */
  readonly since: number;
  readonly isStalled: boolean;
}

/** Notices members that name a leader, but are behind it and make no progress. They may answer heartbeats, but cannot help to commit. */
export class Stalls {
  /** By member ID. */
  #lags: ReadonlyMap<string, Lag> = new Map();

  /** Takes the latest rows. Only a new answer proves a stall, because an old one may just be out of date. */
  update(rows: readonly MemberRow[], now: number): void {
    const statuses = rows.flatMap(({ status, failure }) => (status?.leader && !failure ? status : []));
    const leaders = statuses.filter(({ leader, memberId }) => leader === memberId);
    const lags = new Map<string, Lag>();
    for (const status of statuses) {
      if (lags.has(status.memberId) || !leaders.some((leader) => isAhead(leader, status))) continue;
      lags.set(status.memberId, nextLag(this.#lags.get(status.memberId), status, now));
    }
    this.#lags = lags;
  }

  has(memberId: string): boolean {
    return this.#lags.get(memberId)?.isStalled ?? false;
  }
}

function nextLag(lag: Lag | undefined, status: MemberStatus, now: number): Lag {
  if (lag?.status === status) return lag;
  const stays =
    lag?.status.raftIndex === status.raftIndex && lag.status.raftAppliedIndex === status.raftAppliedIndex;
  const since = stays ? lag.since : now;
  return { status, since, isStalled: now - since >= STALLED_MS };
}

/** The term comes first, because a member with another history may have the higher index. */
function isAhead(leader: MemberStatus, member: MemberStatus): boolean {
  if (leader.clusterId !== member.clusterId || leader.memberId === member.memberId) return false;
  const figure = leader.raftTerm === member.raftTerm ? 'raftIndex' : 'raftTerm';
  const [ahead, own] = [leader[figure], member[figure]];
  return ahead !== null && own !== null && BigInt(ahead) > BigInt(own);
}
