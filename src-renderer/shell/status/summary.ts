import { type Cluster, quotaOf } from '@shared/contract/local';
import { withoutRemoved } from '@shared/contract/nodes';
import { keepsStatus, mayHideLeader, type MemberRow, type MembersState } from '@shared/contract/members';
import { viewRemoteMembers } from '../../members/remote-members';
import { fullestOf, isLimit, quotaAt } from '../../members/space';
import { isStranger } from '../../members/stranger';
import { type Vacancy, vacancyOf } from '../../members/vacancy';

/** The figures of the status bar; null means "not known". */
export interface Summary {
  readonly up: number;
  readonly total: number;
  /** null: nobody is known to lead; see `vacancy`. */
  readonly leader: string | null;
  /** Whether no member is known to have the leader's ID, which is its name then. */
  readonly stranger: boolean;
  /** Says more where there is no leader. */
  readonly vacancy: Vacancy;
  /** false: every member that answers hides its status from this user, so nobody knows who leads. */
  readonly told: boolean;
  /** Whether the members that answer all know the leader, as far as they show it. */
  readonly led: boolean;
  /** How many members answer, but get nothing from the leader. */
  readonly stalled: number;
  /** Decimal, like revisions. */
  readonly term: string | null;
  readonly revision: string | null;
  /** Bytes: the database that is fullest among the members that answer, and its quota. */
  readonly dbSize: number | null;
  readonly quota: number | null;
  /** Milliseconds: of the leader's endpoint, or the slowest while there is no leader. */
  readonly roundTripMs: number | null;
}

/** What is known about a cluster without polling its members. */
export interface Expected {
  readonly total: number;
  /** Bytes; null when unknown. */
  readonly quota: number | null;
}

/** The expected figures of a local cluster. */
export function expectedOf({ nodes, tuning }: Cluster): Expected {
  return { total: withoutRemoved(nodes).length, quota: quotaOf(tuning) };
}

/** The same for a remote cluster. Its endpoints show how many members to expect, but one may be left from a removed member. */
export function expectedOfRemote(members: MembersState | null): Expected {
  const asked = viewRemoteMembers(members).filter(({ role }) => role !== 'unlisted');
  const seen = asked.filter(({ row }) => row.status !== null).length;
  return { total: Math.max(seen, Math.min(asked.length, members?.list?.length ?? Infinity)), quota: null };
}

/** Sums up the latest answers of the members that respond. A member counts as up when it answered the latest call, unless the cluster does not list it. */
export function summarise({ total, quota }: Expected, members: MembersState | null): Summary {
  const answering = (members?.rows ?? []).flatMap((row) =>
    row.failure === null && row.status && !row.isUnlisted ? [{ row, status: row.status }] : [],
  );
  // They do not say which member they are, so each endpoint counts.
  const untold = (members?.rows ?? []).filter(keepsStatus).length;
  const leader = members?.leader ?? null;
  const told = leader !== null || !mayHideLeader(members?.rows ?? []) || answering.length > 0;
  // Different clusters have no figures in common.
  const ofOne = members?.clusters ? [] : answering;
  // A member that is left in another term may have writes that the cluster has lost.
  const inTerm = ofOne.filter(({ status }) => status.raftTerm === leader?.term && status.leader !== null);
  const current = inTerm.length > 0 ? inTerm : ofOne;
  const fullest = fullestOf(
    ofOne.map(({ status }) => ({ dbSize: status.dbSize, quota: quotaAt(status, quota) })),
  );
  return {
    up: new Set(answering.map(({ status }) => status.memberId)).size + untold,
    total,
    leader: leader?.name ?? null,
    stranger: members !== null && isStranger(members),
    vacancy: vacancyOf(members),
    told,
    led: !told || (leader !== null && answering.every(({ status }) => status.leader !== null)),
    stalled: new Set(answering.flatMap(({ row, status }) => (row.isStalled ? status.memberId : []))).size,
    term: leader?.term ?? largest(ofOne.flatMap(({ status }) => status.raftTerm ?? [])),
    revision: largest(current.flatMap(({ status }) => status.revision ?? [])),
    dbSize: fullest?.dbSize ?? null,
    quota: isLimit(fullest?.quota) ? fullest.quota : null,
    roundTripMs: roundTrip(
      answering.map(({ row }) => row),
      leader?.memberId ?? null,
    ),
  };
}

function roundTrip(rows: readonly MemberRow[], leader: string | null): number | null {
  const leading = rows.find((row) => leader !== null && row.status?.memberId === leader);
  if (leading) return leading.roundTripMs;
  const times = rows.flatMap((row) => (row.roundTripMs === null ? [] : [row.roundTripMs]));
  return times.length > 0 ? Math.max(...times) : null;
}

/** The largest of some decimal figures of any length. */
function largest(figures: readonly string[]): string | null {
  const sorted = figures.map(BigInt).sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
  return sorted.at(-1)?.toString() ?? null;
}
