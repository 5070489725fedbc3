import type { ListedMember, MemberRow, MembersReport } from '@shared/contract/members';
import { compareTexts } from '../words/format';
import { isUnasked, type MemberView } from './nodes';

/** A member of a remote cluster, with all endpoints of the connection that lead to it. */
export interface RemoteMember extends MemberView {
  readonly node: null;
  /** That of a member that is not asked has only its name, and the client URL that it advertises. */
  readonly row: MemberRow;
  readonly endpoints: readonly string[];
  /** Its entry in the member list; null when it has none. */
  readonly listed: ListedMember | null;
}

/** By name, whichever of them the connection has endpoints for. */
export function viewRemoteMembers(report: MembersReport | null): readonly RemoteMember[] {
  if (!report) return [];
  const members = report.health.members.toSorted((a, b) => compareTexts(a.name, b.name));
  return members.map((member) => {
    const { id, name, endpoint, behind } = member;
    const row = isUnasked(member) ? undefined : report.rows.find((each) => each.endpoint === endpoint);
    return {
      ...member,
      node: null,
      row: row ?? { endpoint, name, status: null, failure: null, roundTripMs: null, at: null },
      behind: behind ? BigInt(behind) : null,
      listed: report.list?.find(({ memberId }) => memberId === id) ?? null,
      isNamedLeader: isUnasked(member) && id === report.health.leader?.memberId,
    };
  });
}

/** Whether there is no cluster to show: nobody answers, or the endpoints lead to different clusters. */
export function isOutOfReach(members: {
  readonly state: MembersReport | null;
  readonly error: unknown;
}): boolean {
  const { state, error } = members;
  return error !== null || (state !== null && (state.clusters !== null || state.health.outage !== null));
}
