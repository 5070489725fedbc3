import { quorumOf } from '@shared/etcd/quorum';

/** How many of `voters` may fail while the rest still has a quorum. */
export function survives(voters: number): number {
  return voters - quorumOf(voters);
}

/**
 * What the cluster tolerates now: `spare` more failures, or it needs `missing` members to serve again. `untold`: how many
 * voters are not known to be up or down.
 */
export type Quorum = {
  readonly voters: number;
  readonly needed: number;
  readonly untold: number;
  /** Set while authentication hides the member list, so that there may be more voters than these. */
  readonly isAssumed?: true;
} & (
  | { readonly kind: 'none-up' }
  | { readonly kind: 'lost'; readonly up: number; readonly missing: number }
  | { readonly kind: 'held'; readonly up: number; readonly spare: number }
);

/**
 * Computes the quorum state from the number of voting members, how many are up, and of how many that is not known. `sure`: how
 * many still agree when any one of them fails, where links between them are cut.
 */
export function quorumState(voters: number, up: number, untold = 0, sure = up): Quorum {
  const needed = quorumOf(voters);
  const all = { voters, needed, untold };
  if (up === 0) return { ...all, kind: 'none-up' };
  if (up < needed) return { ...all, kind: 'lost', up, missing: needed - up };
  return { ...all, kind: 'held', up, spare: Math.max(0, Math.min(up, sure) - needed) };
}
