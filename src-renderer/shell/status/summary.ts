import type { MemberRow, MembersReport } from '@shared/contract/members';

/** The figures of the status bar; null means "not known". */
export interface Summary {
  /** Decimal, like revisions. */
  readonly term: string | null;
  readonly revision: string | null;
  /** Milliseconds: of the leader's endpoint, or the slowest while there is no leader. */
  readonly roundTripMs: number | null;
}

/** Sums up the latest answers of the members that are up. */
export function summarise({ rows, clusters, health }: MembersReport): Summary {
  const { leader, members } = health;
  const up = members.flatMap(({ isUp, endpoints }) => (isUp ? endpoints : []));
  const answering = rows.flatMap((row) =>
    row.failure === null && row.status && up.includes(row.endpoint) ? [{ row, status: row.status }] : [],
  );
  // Different clusters have no figures in common.
  const ofOne = clusters ? [] : answering;
  // A member that is left in another term may have writes that the cluster has lost.
  const inTerm = ofOne.filter(({ status }) => status.raftTerm === leader?.term && status.leader !== null);
  const current = inTerm.length > 0 ? inTerm : ofOne;
  return {
    term: leader?.term ?? largest(ofOne.flatMap(({ status }) => status.raftTerm ?? [])),
    revision: largest(current.flatMap(({ status }) => status.revision ?? [])),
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
