import type { KeyRange } from '@shared/contract/keys';
import type { Entry } from '../../base/bytes/entry';
import { countIn } from '../../etcd/calls/count';
import { scan } from '../../etcd/calls/scan';
import type { ExpectedCluster } from '../../etcd/expected-cluster';
import type { Reader } from '../../etcd/past/span';

export interface PastReader extends Reader {
  readonly expected: ExpectedCluster;
  /** How many keys the cluster has now, at least. */
  readonly inCluster: number;
}

/** One call takes about as long as reading this many small values. */
const VALUES_PER_CALL = 50;
/** The search for the most keys counts at up to this many revisions, and up to about this many keys in all. */
const PEAK = { revisions: 32, keys: 1_000_000 };

/**
 * The keys of some ranges at a past revision, given those that they have `now`. May leave out keys that have not changed since. A count
 * shows whether any were deleted, so ranges without changes are not read again.
 */
export async function* changedSince(
  { client, signal, expected, inCluster }: PastReader,
  revision: bigint,
  ranges: readonly KeyRange[],
  now: readonly Entry[],
): AsyncGenerator<readonly Entry[]> {
  if (revision <= 1n) return;
  const { count } = await countIn(ranges, { client, revision, signal });
  const remaining = now.filter(({ createRevision }) => createRevision <= revision);
  const changed = remaining.filter(({ modRevision }) => modRevision > revision);
  const isFew = count === remaining.length && (changed.length - 1) * VALUES_PER_CALL < count;
  const wanted = isFew ? changed.map(({ key }) => ({ key, rangeEnd: new Uint8Array() })) : ranges;
  for await (const { kvs } of scan(client, wanted, { signal, revision, expected, count, inCluster }))
    yield kvs;
}

/**
 * A revision between two others at which there were more keys than at both; null if none is found. Reading it finds a folder that was
 * filled and then deleted.
 */
export async function peakBetween(
  { client, signal, inCluster }: PastReader,
  ranges: readonly KeyRange[],
  [from, to]: readonly [bigint, bigint],
): Promise<bigint | null> {
  if (to - from < 2n || inCluster >= PEAK.keys / 2) return null;
  const countAt = async (revision: bigint) => (await countIn(ranges, { client, revision, signal })).count;
  let most = Math.max(await countAt(from), await countAt(to));
  let peak: bigint | null = null;
  let counted = 2 * most;
  for (let parts = 2n; parts <= PEAK.revisions; parts *= 2n)
    for (let part = 1n; part < parts && counted < PEAK.keys; part += 2n) {
      const revision = from + ((to - from) * part) / parts;
      const count = await countAt(revision);
      if (count > most) [most, peak] = [count, revision];
      counted += most;
    }
  return peak;
}
