import type { KeyRange } from '@shared/contract/keys';
import { isBefore, nextKey } from '@shared/key-ranges';
import type { Entry, Pages } from '../../base/bytes/entry';
import { EventLoopYielder } from '../../base/scheduling/slices';
import { ALL_KEYS } from '../../etcd/calls/kv';
import { within } from '../../etcd/ranges';
import { Cursor, firstKey } from './cursor';
import type { KeyFacts } from './key-history';
import { changedSince, type PastReader } from './past-keys';
import type { ChangesAt, RecentChanges } from './recent-changes';

export interface Walk {
  readonly ranges: readonly KeyRange[];
  /** The keys that exist. */
  readonly pages: Pages;
  /** The past revisions to read, oldest first. */
  readonly revisions: readonly bigint[];
  readonly recent: RecentChanges;
  readonly onKey: (facts: KeyFacts) => void;
  /** Gets each of `recent.ofFolders` before the keys in that folder. */
  readonly onFolder: (changes: ChangesAt) => void;
  /** Gets the number of existing keys that are done. */
  readonly progress: (done: number) => void;
}

/** Small pages are joined up to this size, because each batch costs a count at each past revision. */
const BATCH = { keys: 4000, bytes: 8 * 2 ** 20 };

/** Visits in key order every key that exists, existed at one of the revisions, or changed recently. */
export async function walk(reader: PastReader, { ranges, pages, revisions, recent, ...visitor }: Walk) {
  const [ofKeys, ofFolders] = [new Cursor([recent.ofKeys]), new Cursor([recent.ofFolders])];
  const yielder = new EventLoopYielder();
  let [from, done, visited] = [ALL_KEYS, 0, 0];
  for await (const { entries, end } of batches(pages)) {
    const part = within({ key: from, rangeEnd: end ?? ALL_KEYS }, ranges);
    const live = new Cursor([entries]);
    const earlier = revisions.map((revision) => ({
      revision,
      cursor: new Cursor(changedSince(reader, revision, part, entries)),
    }));
    const cursors = [live, ofKeys, ofFolders, ...earlier.map(({ cursor }) => cursor)];
    for (;;) {
      for (const cursor of cursors) if (cursor.needsPage) await cursor.load();
      const key = firstKey(cursors);
      if (!key || (key !== live.key && !isBefore(key, end))) break;
      const folder = ofFolders.take(key);
      if (folder) {
        visitor.onFolder(folder);
        continue;
      }
      const now = live.take(key);
      const past = earlier.map(
        ({ revision, cursor }) => cursor.take(key) ?? (now && now.modRevision <= revision ? now : undefined),
      );
      visitor.onKey({ key, past, now, recent: ofKeys.take(key) });
      if (++visited % 256 === 0 && yielder.isDue) await yielder.yieldNow(reader.signal);
    }
    from = end ?? from;
    visitor.progress((done += entries.length));
  }
}

/** The last batch may be empty, and has no `end`. */
async function* batches(pages: Pages): AsyncGenerator<{ entries: Entry[]; end: Uint8Array | null }> {
  let entries: Entry[] = [];
  let bytes = 0;
  for await (const page of pages) {
    for (const entry of page) {
      entries.push(entry);
      bytes += entry.key.length + entry.value.length;
    }
    const last = entries.at(-1);
    if (!last || (entries.length < BATCH.keys && bytes < BATCH.bytes)) continue;
    yield { entries, end: nextKey(last.key) };
    [entries, bytes] = [[], 0];
  }
  yield { entries, end: null };
}
