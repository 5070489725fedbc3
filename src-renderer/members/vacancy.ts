import { keepsStatus, mayHideLeader, type MemberRow } from '@shared/contract/members';

/**
 * What is known where no member is known to lead. `none`: members that answer know of no leader. `silent`: they name one
 * that does not answer. `unknown`: no member tells.
 */
export type Vacancy = 'none' | 'silent' | 'unknown';

/** The same for the middle of the ring. `noQuorum`: too few members are up to elect a leader. */
export type RingVacancy = Vacancy | 'noQuorum';

export function vacancyOf(rows: readonly MemberRow[]): Vacancy {
  const told = rows.flatMap(({ status, failure }) =>
    // A member whose term cannot be true tells nothing.
    failure === null && status && status.raftTerm !== null ? [status.leader] : [],
  );
  if (told.length === 0) return rows.some(keepsStatus) && !mayHideLeader(rows) ? 'none' : 'unknown';
  const named = told.find((leader) => leader !== null);
  if (named === undefined) return 'none';
  const failure = rows.find(({ status }) => status?.memberId === named)?.failure ?? null;
  const isGone = failure?.code === 'ENDPOINT_UNREACHABLE' && failure.data.reason.kind === 'not-running';
  return isGone ? 'none' : 'silent';
}
