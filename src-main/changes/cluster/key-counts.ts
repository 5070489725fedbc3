import type { KeyRange } from '@shared/contract/keys';
import { nextKey } from '@shared/key-ranges';
import { isRefusal } from '../../etcd/calls/grants';
import { range } from '../../etcd/calls/kv';
import type { Target } from './target';

/** The smallest range that has all of some keys, at least one. */
export function rangeAround(keys: readonly Uint8Array[]): KeyRange {
  const first = keys.reduce((least, each) => (Buffer.compare(each, least) < 0 ? each : least));
  const last = keys.reduce((most, each) => (Buffer.compare(each, most) > 0 ? each : most));
  return { key: new Uint8Array(first), rangeEnd: nextKey(last) };
}

/** How many keys a range has now; Infinity when the user may not read all of it. */
export async function countIn(target: Target, keys: KeyRange, signal: AbortSignal): Promise<number> {
  try {
    const { count, header } = await range(target.client, { ...keys, countOnly: true }, { signal });
    target.noteRead(header?.revision ?? 0n);
    return Number(count);
  } catch (error) {
    if (isRefusal(error)) return Infinity;
    throw error;
  }
}
