import { BUSIEST_KEYS, type EventFilter, type WatchSummary } from '@shared/contract/watch';
import { pause } from '../../base/live';
import { EventLoopYielder, eachInSlices } from '../../base/scheduling/slices';
import type { Decoder } from '../log/decoder';
import { place } from '../log/event-chunk';
import type { Entry, EventLog } from '../log/event-log';
import { type Matcher, matcherOf } from '../log/matcher';
import type { Rate } from '../log/rate';
import { cut } from '../log/rows';

const EVERY_MS = 1000;
/** After counting, it rests so many times as long as that took. */
const REST = 10;

interface Tally {
  readonly entry: Entry;
  changes: number;
  deletions: number;
}

/** Yields the summary of a log once a second. Keys are counted here, so a watch pays for that only while somebody looks. */
export async function* summaries(
  { log, rate, decoder }: { readonly log: EventLog; readonly rate: Rate; readonly decoder: Decoder },
  filter: EventFilter,
  signal?: AbortSignal,
): AsyncGenerator<WatchSummary, void, void> {
  const matches = matcherOf(filter, decoder);
  while (!signal?.aborted) {
    const { first, visibleEnd } = log;
    const began = performance.now();
    const counted = await countKeys(log.span(first, visibleEnd), matches, signal);
    const due = performance.now() + REST * (performance.now() - began);
    const isCurrent = () => log.first === first && log.visibleEnd === visibleEnd;
    do {
      yield { ...counted, rates: rate.history };
      await pause(EVERY_MS, signal);
    } while (!signal?.aborted && (isCurrent() || performance.now() < due));
  }
}

async function countKeys(entries: Iterable<Entry>, matches: Matcher | null, signal?: AbortSignal) {
  const tallies = new Map<string, Tally>();
  const yielder = new EventLoopYielder();
  for (const entry of entries) {
    if (yielder.isDue) await yielder.yieldNow(signal);
    if (entry.marker || (matches && !(await matches(entry)))) continue;
    const name = entry.chunk.key(entry.index).toString('latin1');
    const tally = tallies.get(name) ?? { entry, changes: 0, deletions: 0 };
    if (tally.changes++ === 0) tallies.set(name, tally);
    if (entry.chunk.what(entry.index) === place.deleted) tally.deletions++;
  }
  const top: Tally[] = [];
  await eachInSlices(signal, tallies.values(), (tally) => {
    top.splice(top.findLastIndex(({ changes }) => changes >= tally.changes) + 1, 0, tally);
    if (top.length > BUSIEST_KEYS) top.pop();
  });
  const busiest = top.map(({ entry: { chunk, index }, ...counts }) => ({
    key: cut(chunk.key(index)),
    ...counts,
  }));
  return { keys: tallies.size, busiest };
}
