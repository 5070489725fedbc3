import { isFailure } from '../base/failure';

/** Each lease takes a call that the leader answers. */
const MOST_LEASES = 5000;
const AT_A_TIME = 8;

/** Adds up the keys of leases, and says whether these are all. `count` gives null for a lease whose keys are hidden. */
export async function countAll(
  ids: readonly bigint[],
  count: (id: bigint) => Promise<number | null>,
): Promise<{ keys: number; isAll: boolean }> {
  const counts: (number | null)[] = [];
  for (const left = ids.slice(0, MOST_LEASES); left.length > 0;) {
    const some = left.splice(0, AT_A_TIME).map((id) => count(id).catch(noneIfEnded));
    counts.push(...(await Promise.all(some)));
  }
  const known = counts.filter((each) => each !== null);
  return { keys: known.reduce((sum, each) => sum + each, 0), isAll: known.length === ids.length };
}

function noneIfEnded(error: unknown): number {
  if (isFailure(error) && error.code === 'LEASE_NOT_FOUND') return 0;
  throw error;
}
