import { DEFAULT_QUOTA, type MemberStatus } from '@shared/contract/members';

/** Each member has its own quota, so a size means something only beside the quota of the same member. */
export interface Space {
  /** Bytes. */
  readonly dbSize: number | null;
  /** Bytes; Infinity when it is switched off, and null when it is not known. */
  readonly quota: number | null;
}

/** The quota of a member. Before etcd 3.6 it tells none, so the one that its cluster was `configured` with counts. */
export function quotaAt({ dbSizeQuota }: MemberStatus, configured: number | null): number | null {
  if (!dbSizeQuota) return configured;
  return dbSizeQuota < 0 ? Infinity : dbSizeQuota;
}

/** The member that has used the largest share of its quota; an unknown quota counts as etcd's default. */
export function fullestOf<T extends Space>(members: readonly T[]): T | null {
  const size = ({ dbSize }: Space) => dbSize ?? -1;
  const share = (member: Space) => size(member) / (member.quota ?? DEFAULT_QUOTA);
  return [...members].sort((one, other) => share(other) - share(one) || size(other) - size(one))[0] ?? null;
}

/** Whether a quota is a figure that can be shown. */
export function isLimit(quota: number | null | undefined): quota is number {
  return Number.isFinite(quota);
}
