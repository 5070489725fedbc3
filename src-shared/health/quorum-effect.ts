import { type Health, type MemberHealth, serves } from '../contract/health';
import { quorumOf } from '../etcd/quorum';

/** Whether a voter takes part in the quorum, as far as is known. */
export type Standing = 'up' | 'down' | 'unknown';

/** `unsure`: the quorum depends on voters whose state is not known. */
export interface QuorumEffect {
  readonly kind: 'held' | 'unsure' | 'lost';
  readonly voters: number;
  readonly needed: number;
  readonly up: number;
  readonly unknown: number;
}

/** The quorum of a cluster that has exactly these voters. */
export function quorumWith(voters: readonly Standing[]): QuorumEffect {
  const count = (standing: Standing) => voters.filter((each) => each === standing).length;
  const [up, unknown, needed] = [count('up'), count('unknown'), quorumOf(voters.length)];
  const kind = up >= needed ? 'held' : up + unknown >= needed ? 'unsure' : 'lost';
  return { kind, voters: voters.length, needed, up, unknown };
}

export type MemberChange = 'promote' | 'remove' | 'update' | 'moveLeader';

/**
 * The quorum of a remote cluster after a change of the member with that ID. After `update` it counts as down, because the others
 * may not reach it at its new URLs.
 */
export function quorumAfter(
  change: MemberChange,
  memberId: string,
  health: Pick<Health, 'members' | 'leader'>,
  list: readonly { readonly memberId: string; readonly isLearner: boolean }[],
): QuorumEffect {
  const voters = list.flatMap((member): Standing[] => {
    const isChanged = member.memberId === memberId;
    const votes = isChanged && change === 'promote' ? true : !member.isLearner;
    if (!votes || (isChanged && change === 'remove')) return [];
    return [isChanged && change === 'update' ? 'down' : standingOf(member.memberId, health)];
  });
  return quorumWith(voters);
}

/** A leader that others follow is up, even if it is not asked. */
export function standingOf(
  memberId: string,
  { members, leader }: Pick<Health, 'members' | 'leader'>,
): Standing {
  const role: MemberHealth['role'] = members.find(({ id }) => id === memberId)?.role ?? 'unknown';
  if (serves(role) || role === 'untold' || memberId === leader?.memberId) return 'up';
  return role === 'unknown' || role === 'asking' ? 'unknown' : 'down';
}
