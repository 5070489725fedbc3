import { isDeepStrictEqual } from 'node:util';
import type { FailureValue } from '@shared/contract/base/failures';
import { isAlarm } from '@shared/contract/nodes';
import { keepsStatus, type MemberRow } from '@shared/contract/members';
import type { Reason } from './trouble';

/** How well the member of a living process serves. `since` is ISO 8601. */
export interface Health {
  readonly kind: 'starting' | 'up' | 'unhealthy';
  readonly since: string;
  /** Why it is unhealthy; null when it is not. */
  readonly reason: Reason | null;
  /** What came of asking it, where it does not answer, or who has its port; null else. */
  readonly failure: FailureValue | null;
}

export interface Seen {
  readonly row: MemberRow | undefined;
  /** Whether its own log says that it knows no leader. */
  readonly lacksLeader: boolean;
  /** Whether its data folder was deleted or replaced under it. */
  readonly dataGone: boolean;
  /** Why the relay does not have its ports; null when it has them. */
  readonly shutOut: FailureValue | null;
  readonly now: Date;
  /** Whether a node that does not serve yet still has time to start. */
  readonly mayStart: boolean;
}

/**
 * The health after an observation; the same object when nothing changed. A node is starting until it first serves
 * or its time to start is over; it never becomes starting again.
 */
export function nextHealth(health: Health, seen: Seen): Health {
  const reason = reasonAgainst(seen);
  if (reason && !isAlarm(reason.trouble) && health.kind === 'starting' && seen.mayStart) return health;
  const kind = reason ? 'unhealthy' : 'up';
  const failure = reason ? (seen.shutOut ?? seen.row?.failure ?? null) : null;
  const same = kind === health.kind && reason?.trouble === health.reason?.trouble;
  if (same && isDeepStrictEqual([reason, failure], [health.reason, health.failure])) return health;
  return { kind, since: same ? health.since : seen.now.toISOString(), reason, failure };
}

/** Null when the member serves: it has its data, answers, is a member, knows and follows a leader, and shows no alarm. */
function reasonAgainst({ row, lacksLeader, dataGone, shutOut }: Seen): Reason | null {
  if (dataGone) return { trouble: 'data-gone', detail: '' };
  if (shutOut) return { trouble: 'relay-port-taken', detail: '' };
  if (row && keepsStatus(row)) {
    // Without a leader, nobody can sign in.
    if (lacksLeader || row.failure?.code === 'NO_LEADER') return { trouble: 'no-leader', detail: '' };
    return row.hidden?.alarm ? { trouble: `alarm-${row.hidden.alarm}`, detail: '' } : null;
  }
  if (!row?.status || row.failure) {
    // Until there is a leader, a new member accepts connections but answers nothing. If it refuses them, it is still starting.
    const isRefused =
      row?.failure?.code === 'ENDPOINT_UNREACHABLE' && row.failure.data.reason.kind === 'refused';
    const trouble = lacksLeader && !isRefused ? 'no-leader' : 'no-answer';
    return { trouble, detail: '' };
  }
  if (row.isUnlisted) return { trouble: 'removed-from-cluster', detail: '' };
  const { errors, leader } = row.status;
  if (leader === null) return { trouble: 'no-leader', detail: errors.join('; ') };
  if (row.isStalled) return { trouble: 'stalled', detail: '' };
  const alarm = (name: string) => errors.find((error) => error.includes(`alarm:${name}`));
  const [corrupt, noSpace] = [alarm('CORRUPT'), alarm('NOSPACE')];
  if (corrupt !== undefined) return { trouble: 'alarm-corrupt', detail: corrupt };
  return noSpace === undefined ? null : { trouble: 'alarm-nospace', detail: noSpace };
}
