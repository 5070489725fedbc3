import { LIMITS } from './limits';

/** A member's database. Bytes. */
interface Filled {
  readonly size: number;
  readonly quota: number | null;
}

interface Role {
  readonly isLeader: boolean;
  readonly isLearner: boolean;
}

/** The share of its quota that a database takes; 0 without a quota. */
function shareOfQuota({ size, quota }: Filled): number {
  return quota === null ? 0 : size / quota;
}

/** `nearly` from 80 % of the quota. At `full`, etcd refuses writes. */
export function fullnessOf(member: Filled): 'roomy' | 'nearly' | 'full' {
  const share = shareOfQuota(member);
  if (share >= 1) return 'full';
  return share >= LIMITS.quota.warning ? 'nearly' : 'roomy';
}

/** The member that has used the largest share of its own quota, or else the largest one. */
export function fullestOf<T extends Filled>(members: readonly T[]): T | null {
  return members.toSorted((a, b) => shareOfQuota(b) - shareOfQuota(a) || b.size - a.size)[0] ?? null;
}

/** About how many bytes a defragmentation of these members releases. */
export function gainOf(members: readonly { readonly size: number; readonly inUse: number }[]): number {
  return members.reduce((sum, { size, inUse }) => sum + Math.max(0, size - inUse), 0);
}

/** The members that a defragmentation takes, in its order: followers, then the leader. A learner refuses it. */
export function defragmentOrder<T extends Role>(members: readonly T[]): T[] {
  return members
    .filter(({ isLearner }) => !isLearner)
    .sort((a, b) => Number(a.isLeader) - Number(b.isLeader));
}

/** Whether something hinders a defragmentation that the user may overrule. */
export function mayForce({
  hindrance,
  members,
}: {
  readonly hindrance: { readonly code: string } | null;
  readonly members: readonly Role[];
}): boolean {
  return hindrance !== null && hindrance.code !== 'THROUGH_PROXY' && defragmentOrder(members).length > 0;
}
