/**
 * The share of its time a lease has left, from 0 to 1. Capped, because a new leader may extend it beyond what
 * was granted.
 */
export function shareLeft(remainingMs: number, grantedTtl: number): number {
  return Math.min(1, Math.max(0, remainingMs / (grantedTtl * 1000)));
}

export type TimeTone = 'plenty' | 'little' | 'last';

/** A client renews when two thirds are left: below one third, it has missed that. */
export function toneOf(share: number): TimeTone {
  if (share > 1 / 3) return 'plenty';
  return share > 0.1 ? 'little' : 'last';
}
