import { keepsStatus, knowsOnlyLearners, type MemberRow, type MembersState } from '@shared/contract/members';
import { isNotRunning } from './row';

export type Leader = MembersState['leader'];

/**
 * The leader named in the highest term, by members whose latest call was answered. A candidate, or a member cut
 * off with a term of its own, names no leader and does not count. A leader that says itself that it leads no more, whose
 * process is known not to run, or that fell silent just now (`isLost`), does not count either, even if others still name
 * it. `names` maps member IDs to names, for a leader without a row or a name in it.
 *
 * `byLog` is the leader that the members' logs name: after an election they do so before any member is asked again. The
 * log of a leader that hangs says for ever that it leads, so a silent one counts only while another member names it.
 */
export function leaderOf(
  rows: readonly MemberRow[],
  names: ReadonlyMap<string, string>,
  isLost: (row: MemberRow) => boolean,
  byLog: Leader = null,
): Leader {
  const isKnown = rows.some(({ status }) => status !== null && status.memberId === byLog?.memberId);
  let best: { memberId: string; term: string } | null = isKnown ? byLog : null;
  const named = new Set<string>();
  for (const { status, failure } of rows) {
    if (failure !== null || !status?.leader || status.raftTerm === null) continue;
    // A learner waits for its leader forever, so it may name one that is long gone.
    if (status.isLearner) continue;
    named.add(status.leader);
    if (best === null || BigInt(status.raftTerm) > BigInt(best.term)) {
      best = { memberId: status.leader, term: status.raftTerm };
    }
  }
  if (best === null) return null;
  const { memberId, term } = best;
  const row = rows.find((each) => each.status?.memberId === memberId);
  if (row && (isNotRunning(row) || isLost(row) || deniesToLead(row, term))) return null;
  if (row?.failure && !keepsStatus(row) && !named.has(memberId)) return null;
  return { memberId, name: nameOf(memberId, row, names), term };
}

/** Whether the member knows itself that it leads no more in that term. */
function deniesToLead({ status, failure }: MemberRow, term: string): boolean {
  if (failure !== null || !status || status.raftTerm === null) return false;
  return status.leader !== status.memberId && BigInt(status.raftTerm) >= BigInt(term);
}

/** Where nobody has told the name, the member goes by its address, as in the ring. */
function nameOf(memberId: string, row: MemberRow | undefined, names: ReadonlyMap<string, string>): string {
  if (!row) return names.get(memberId) ?? memberId;
  if (row.name !== '') return row.name;
  return names.get(memberId) ?? row.endpoint.replace(/^https?:\/\//, '');
}

/**
 * Whether nobody leads, as far as is known now: members answer, and whom they name, if anyone, is gone. False as long as
 * that cannot be told.
 */
export function isLeaderLost({ rows, leader, clusters }: MembersState): boolean {
  if (leader !== null || clusters !== null || rows.some(keepsStatus) || knowsOnlyLearners(rows)) return false;
  // A member whose term cannot be true tells nothing about who leads.
  return rows.some(({ status, failure }) => failure === null && status !== null && status.raftTerm !== null);
}
