import { isWhole, type TypedNumber } from '../../ui/form/typed-number';

/** Limits of the refresh interval, from the contract. Milliseconds. */
export const MIN_REFRESH_MS = 250;
export const MAX_REFRESH_MS = 60_000;

export function isRefresh(ms: TypedNumber): ms is number {
  return isWhole(ms, MIN_REFRESH_MS, MAX_REFRESH_MS);
}
