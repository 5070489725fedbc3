import {
  keepsStatus,
  knowsOnlyLearners,
  mayHideLeader,
  type MemberRow,
  type MembersState,
  votersOf,
} from '@shared/contract/members';
import { quorumOf } from '@shared/etcd/quorum';

/**
 * What is known where no member is known to lead. `none`: members that answer know of no leader. `noneKnown`: the same, but
 * the others are enough to have one. `silent`: they name one that does not answer. `unknown`: no member tells. `noQuorum`: too few
 * local nodes are up to elect a leader.
 */
export type Vacancy = 'none' | 'noneKnown' | 'silent' | 'unknown' | 'noQuorum';

/** The vacancy by the members' answers alone. */
type ToldVacancy = Exclude<Vacancy, 'noQuorum'>;

export function vacancyOf(state: MembersState | null): ToldVacancy {
  const rows = state?.rows ?? [];
  const vacancy = asTold(rows);
  const voters = votersOf(state) ?? [];
  const heard = rows.flatMap(({ status, failure }) => (failure === null && status ? status.memberId : []));
  // What a local node does is known without its answer.
  const unheard = voters.filter(({ node, memberId }) => node === null && !heard.includes(memberId));
  return vacancy === 'none' && unheard.length >= quorumOf(voters.length) ? 'noneKnown' : vacancy;
}

function asTold(rows: readonly MemberRow[]): ToldVacancy {
  if (knowsOnlyLearners(rows)) return 'unknown';
  const told = rows.flatMap(({ status, failure }) =>
    // A member whose term cannot be true tells nothing.
    failure === null && status && status.raftTerm !== null ? [status.leader] : [],
  );
  if (told.length === 0) return rows.some(keepsStatus) && !mayHideLeader(rows) ? 'none' : 'unknown';
  return told.some((leader) => leader !== null && isSilent(leader, rows)) ? 'silent' : 'none';
}

/** Whether a member may run, and does not answer. */
function isSilent(memberId: string, rows: readonly MemberRow[]): boolean {
  const row = rows.find(({ status }) => status?.memberId === memberId);
  if (!row) return true;
  const { failure } = row;
  const isGone = failure?.code === 'ENDPOINT_UNREACHABLE' && failure.data.reason.kind === 'not-running';
  return failure !== null && !isGone;
}
