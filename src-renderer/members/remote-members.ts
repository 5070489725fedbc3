import type { FailureValue } from '@shared/contract/base/failures';
import { isMisconfigured, mayHaveCost, needsSignIn } from '@shared/contract/base/refusals';
import {
  keepsStatus,
  mayHideLeader,
  type MemberRow,
  type MembersState,
  votersOf,
} from '@shared/contract/members';
import { lag, leadingRow, type LeaderTrail } from './over-time/leader-trail';
import type { MemberView } from './nodes';
import { remoteRoleOf, serves } from './role';

/** A member of a remote cluster, with all endpoints of the connection that lead to it. */
export interface RemoteMember extends MemberView {
  readonly node: null;
  readonly row: MemberRow;
  readonly endpoints: readonly string[];
}

/**
 * Groups the endpoints of a connection into members, in order. Endpoints that lead to the same member form
 * one; each endpoint that never answered stands for itself.
 */
export function viewRemoteMembers(
  state: MembersState | null,
  trail: LeaderTrail = [],
): readonly RemoteMember[] {
  const rows = state?.rows ?? [];
  const leader = state?.leader ?? null;
  const leading = leadingRow(rows, leader);
  const groups = new Map<string, [MemberRow, ...MemberRow[]]>();
  for (const row of rows) {
    const id = row.status?.memberId ?? row.endpoint;
    const group = groups.get(id);
    if (group) group.push(row);
    else groups.set(id, [row]);
  }
  return [...groups].map(([id, group]) => {
    // An endpoint that answers represents its member.
    const row = group.find(({ failure }) => failure === null) ?? group.find(keepsStatus) ?? group[0];
    const role = remoteRoleOf(row, leader, state?.isProxied ?? false);
    const answers = row.failure === null && (serves(role) || role === 'candidate' || role === 'cutoff');
    return {
      id,
      name: row.name === '' ? row.endpoint.replace(/^https?:\/\//, '') : row.name,
      node: null,
      row,
      endpoints: group.map(({ endpoint }) => endpoint),
      role,
      term: answers ? (row.status?.raftTerm ?? null) : null,
      // It may have gone on where only we do not reach it.
      behind: leader && answers ? lag(row, leading, answers, trail) : null,
      isCutOff: false,
    };
  });
}

/** The condition of a connection to a remote cluster. */
export type RemoteCondition =
  | { readonly kind: 'asking' }
  /** No endpoint tells its status; each has its reason. */
  | {
      readonly kind: 'dead';
      /** Whether one of them wants another user or password, which only a person can give. */
      readonly signIn: boolean;
      /** Whether one of them does answer, but with a refusal or with nonsense. */
      readonly answers: boolean;
      readonly endpoints: readonly { readonly endpoint: string; readonly failure: FailureValue }[];
    }
  | {
      readonly kind: 'open';
      readonly up: number;
      readonly total: number;
      /** Whether the members that answer reveal who leads, or that nobody does. */
      readonly told: boolean;
    };

/** Decides the condition from the last answer of each endpoint. */
export function conditionOf(state: MembersState | null): RemoteCondition {
  const rows = state?.rows ?? [];
  const untold = rows.filter(keepsStatus).length;
  const failed = rows.flatMap((row) =>
    row.failure && (needsSignIn(row.failure.code) || !keepsStatus(row))
      ? [{ endpoint: row.endpoint, failure: row.failure }]
      : [],
  );
  if (rows.length > 0 && failed.length === rows.length) {
    const signIn = failed.some(({ failure }) => needsSignIn(failure.code));
    const answers = failed.some(
      ({ failure: { code } }) => code === 'TOKEN_REFUSED' || isMisconfigured(code) || mayHaveCost(code),
    );
    return { kind: 'dead', signIn, answers, endpoints: failed };
  }
  const telling = rows.filter(({ status, failure }) => status !== null && failure === null).length;
  const up = telling + untold;
  return up === 0
    ? { kind: 'asking' }
    : { kind: 'open', up, total: rows.length, told: telling > 0 || !mayHideLeader(rows) };
}

/** Whether there is no cluster to show: nobody answers, or the endpoints lead to different clusters. */
export function isOutOfReach({
  state,
  error,
}: {
  readonly state: MembersState | null;
  readonly error: unknown;
}): boolean {
  return error !== null || (state?.clusters ?? null) !== null || conditionOf(state).kind === 'dead';
}

/** How many voting members certainly have no endpoint in the connection. */
export function unaskedVoters(state: MembersState | null): number {
  const asked = state?.rows.map(({ status }) => status?.memberId) ?? [];
  // An endpoint that never answered may lead to any voter.
  const unknown = asked.filter((memberId) => memberId === undefined).length;
  const others = (votersOf(state) ?? []).filter(({ memberId }) => !asked.includes(memberId));
  return Math.max(0, others.length - unknown);
}
