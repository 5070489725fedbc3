import type { MemberRow, MembersState } from '../contract/members';

/** The Raft index that the leader had at some of its latest answers, oldest first. Times are in milliseconds. */
export type LeaderTrail = readonly { readonly at: number; readonly index: bigint }[];

/** A member has this long to get what the leader has; members are also asked at different times. Milliseconds. */
const GRACE_MS = 500;
/** While members are asked many times a second, not every answer is kept. Milliseconds. */
const STEP_MS = 250;
const KEPT = 8;

/** The leader's row, while the leader answers. */
export function leadingRow(rows: readonly MemberRow[], leader: MembersState['leader']): MemberRow | null {
  return rows.find((row) => row.status?.memberId === leader?.memberId && row.failure === null) ?? null;
}

/** The trail after another state of the members. */
export function nextTrail(trail: LeaderTrail, members: MembersState): LeaderTrail {
  const leading = leadingRow(members.rows, members.leader);
  const latest = leading && answerOf(leading);
  if (!latest) return trail;
  const last = trail.at(-1);
  // A lower index is that of other data, and an earlier time that of a clock that was set back.
  if (!last || latest.index < last.index || latest.at < last.at) return [latest];
  return latest.at - last.at < STEP_MS ? trail : [...trail, latest].slice(-KEPT);
}

/** Whether a member has what the leader had shortly before the member answered; null while that is not known. */
function keepsUp(row: MemberRow, trail: LeaderTrail): boolean | null {
  const own = answerOf(row);
  const before = own && trail.filter(({ at }) => at <= own.at - GRACE_MS).at(-1);
  return before ? own.index >= before.index : null;
}

/**
 * How many entries a member is behind the leader: 0 while it keeps up, so that writes that come in between two answers do
 * not show. null while that is not known.
 */
export function lag(
  row: MemberRow | null,
  leading: MemberRow | null,
  answers: boolean,
  trail: LeaderTrail,
): string | null {
  const [index, leads] = [row?.status?.raftIndex ?? null, leading?.status?.raftIndex ?? null];
  if (!row || index === null || leads === null || row === leading) return null;
  if (row.hidStatus || row.status?.clusterId !== leading?.status?.clusterId) return null;
  const behind = BigInt(leads) - BigInt(index);
  if (behind <= 0n) return '0';
  const isUp = answers && keepsUp(row, trail);
  if (isUp === null) return null;
  return isUp ? '0' : String(behind);
}

function answerOf({ status, at }: MemberRow): LeaderTrail[number] | null {
  const index = status?.raftIndex ?? null;
  return index === null || at === null ? null : { at: Date.parse(at), index: BigInt(index) };
}
