import type { MemberRow, MembersReport } from '@shared/contract/members';
import type { MemberView } from './nodes';

/** A member of a remote cluster, with all endpoints of the connection that lead to it. */
export interface RemoteMember extends MemberView {
  readonly node: null;
  readonly row: MemberRow;
  readonly endpoints: readonly string[];
}

export function viewRemoteMembers(report: MembersReport | null): readonly RemoteMember[] {
  return (report?.health.members ?? []).flatMap((member) => {
    const row = report?.rows.find(({ endpoint }) => endpoint === member.endpoint);
    return row ? { ...member, node: null, row, behind: member.behind ? BigInt(member.behind) : null } : [];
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
