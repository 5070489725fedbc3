import { bytesEqual } from '@shared/bytes';
import type { KeyRange } from '@shared/contract/keys';
import { endOf, nextKey } from '@shared/key-ranges';
import { keysIn } from '../../base/bytes/key-run';
import { EventLoopYielder } from '../../base/scheduling/slices';
import type { Needle } from '../../base/search/needle';
import { countIn, type ReadAt } from '../../etcd/calls/count';
import { grantsOf, isRefusal } from '../../etcd/calls/grants';
import { keyPages } from '../../etcd/calls/key-pages';
import { ALL_KEYS } from '../../etcd/calls/kv';
import { common, mergeRanges } from '../../etcd/ranges';
import { rangeTest } from './picked-ranges';

/** The keys of a source: those in the ranges that contain the needle. */
export interface Wanted {
  /** Merged and in order. */
  readonly ranges: readonly KeyRange[];
  readonly needle: Needle | null;
}

/** Where the wanted keys are at one revision. */
export interface Survey {
  readonly revision: bigint;
  readonly count: number;
  /** The ranges to read, and how many keys they have. That exceeds `count` when they also have unwanted keys. */
  readonly ranges: readonly KeyRange[];
  readonly inRanges: number;
  readonly isPartial: boolean;
}

/** One call takes about as long as listing this many names, or as reading this many small values. */
const PER_CALL = { names: 200, values: 50 };

/** Counts the wanted keys that the user may read, and finds few ranges that hold them. Reads no values. */
export async function survey(wanted: Wanted, asked: ReadAt): Promise<Survey> {
  const { ranges, around, count, revision } = await readableOf(wanted.ranges, asked);
  const at = { ...asked, revision };
  const known = { revision, isPartial: !isSame(ranges, wanted.ranges) };
  if (!wanted.needle && isSame(ranges, around)) return { ...known, ranges, count, inRanges: count };
  if (wanted.needle || count <= ranges.length * PER_CALL.names)
    return { ...known, ...(await byNames(around, keyTest(wanted), at)) };
  const counted = (await countIn(ranges, at)).count;
  return { ...known, ranges, count: counted, inRanges: counted };
}

/** Tests whether keys are wanted. They must come in order. */
export function keyTest({ ranges, needle }: Wanted): (key: Uint8Array) => boolean {
  const isInRanges = rangeTest(ranges);
  return (key) => isInRanges(key) && (!needle || needle.search(key)(0) !== null);
}

/** The parts of the ranges that the user may read, the widest ranges `around` them, and the keys in those. */
async function readableOf(wanted: readonly KeyRange[], at: ReadAt) {
  const [first, last] = [wanted[0], wanted.at(-1)];
  const span = mergeRanges([
    { key: first?.key ?? ALL_KEYS, rangeEnd: last ? (endOf(last) ?? ALL_KEYS) : new Uint8Array() },
  ]);
  try {
    return { ranges: wanted, around: span, ...(await countIn(span, at)) };
  } catch (error) {
    const user = isRefusal(error) ? (error.data.user ?? at.client.certificateUser) : null;
    if (user === null) throw error;
    const { read } = await grantsOf(at.client, user, at.signal);
    const [ranges, around] = [common(wanted, read), common(span, read)];
    if (ranges.length === 0) throw error;
    return { ranges, around, ...(await countIn(around, at)) };
  }
}

/** Lists the names, and joins wanted keys into one range while few others lie between them. */
async function byNames(around: readonly KeyRange[], isWanted: (key: Uint8Array) => boolean, at: ReadAt) {
  const runs: { key: Uint8Array; rangeEnd: Uint8Array }[] = [];
  const yielder = new EventLoopYielder();
  let [listed, count, inRanges] = [0, 0, 0];
  for (const part of around) {
    let gap = Infinity;
    for await (const page of keyPages(at.client, part, at.revision, at.signal)) {
      for (const key of keysIn(page.runs())) {
        if (++listed % 1024 === 0 && yielder.isDue) await yielder.yieldNow(at.signal);
        gap++;
        if (!isWanted(key)) continue;
        const run = gap <= PER_CALL.values ? runs.at(-1) : undefined;
        if (run) run.rangeEnd = nextKey(key);
        else runs.push({ key: new Uint8Array(key), rangeEnd: nextKey(key) });
        inRanges += run ? gap : 1;
        count++;
        gap = 0;
      }
    }
  }
  return { ranges: mergeRanges(runs), count, inRanges };
}

function isSame(some: readonly KeyRange[], others: readonly KeyRange[]): boolean {
  return (
    some.length === others.length &&
    some.every(({ key, rangeEnd }, at) => {
      const other = others[at];
      return other !== undefined && bytesEqual(key, other.key) && bytesEqual(rangeEnd, other.rangeEnd);
    })
  );
}
