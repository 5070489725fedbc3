import { hash } from 'node:crypto';
import { isFailure } from '../base/failure';
import { EventLoopYielder } from '../base/scheduling/slices';

/** Each lease takes a call that the leader answers. */
const MAX_LEASES = 5000;
const AT_A_TIME = 8;

/** Some keys: their number, and a checksum of their names that does not depend on their order. */
export interface Counted {
  readonly keys: number;
  readonly checksum: number;
}

/** Counts keys, in slices. The checksum has 32 bits and is not cryptographic. */
export async function counted(keys: readonly Uint8Array[]): Promise<Counted> {
  const yielder = new EventLoopYielder();
  let checksum = 0;
  for (const key of keys) {
    if (yielder.isDue) await yielder.yieldNow();
    checksum = (checksum + hash('sha256', key, 'buffer').readUInt32BE()) >>> 0;
  }
  return { keys: keys.length, checksum };
}

/** Adds up the keys of leases, and says whether these are all. `count` gives null for a lease whose keys are hidden. */
export async function countAll(
  ids: readonly bigint[],
  count: (id: bigint) => Promise<Counted | null>,
): Promise<Counted & { isAll: boolean }> {
  const counts: (Counted | null)[] = [];
  for (const left = ids.slice(0, MAX_LEASES); left.length > 0;) {
    const some = left.splice(0, AT_A_TIME).map((id) => count(id).catch(noneIfEnded));
    counts.push(...(await Promise.all(some)));
  }
  const known = counts.filter((each) => each !== null);
  const total = (of: keyof Counted) => known.reduce((sum, each) => sum + each[of], 0);
  return { keys: total('keys'), checksum: total('checksum'), isAll: known.length === ids.length };
}

function noneIfEnded(error: unknown): Counted {
  if (isFailure(error) && error.code === 'LEASE_NOT_FOUND') return { keys: 0, checksum: 0 };
  throw error;
}
