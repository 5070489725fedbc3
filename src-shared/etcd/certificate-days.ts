const DAY_MS = 86_400_000;

/** Time enough to plan the renewal of a certificate. */
export const RENEW_DAYS = 30;

/** The whole days until a certificate expires; negative once it has. `now` is in milliseconds. */
export function daysLeft(expiresAt: string, now: number): number {
  return Math.floor((Date.parse(expiresAt) - now) / DAY_MS);
}
