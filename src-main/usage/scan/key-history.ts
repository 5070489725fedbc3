import type { Amounts } from '@shared/contract/usage';
import type { Entry } from '../../base/bytes/entry';
import type { Changes } from './recent-changes';

/** What is known of one key. */
export interface KeyFacts {
  readonly key: Uint8Array;
  /** The key at each past revision that was read, from the last compaction on. */
  readonly past: readonly (Entry | undefined)[];
  readonly now: Entry | undefined;
  /** All its changes after the last of those revisions, if they are known. */
  readonly recent: Changes | undefined;
}

/** One version of a key, and a revision at which the key had it. */
export interface Sample {
  readonly version: number;
  readonly revision: bigint;
  readonly bytes: number;
}

/** Versions between two known ones, whose number is certain and whose sizes are not. Version 0 is before the key's creation. */
export interface Gap {
  readonly from: Sample;
  readonly to: Sample;
}

export interface KeyHistory extends Amounts {
  /** The versions that the database holds. */
  readonly versions: number;
  /** The gap with the most versions. */
  readonly gap: Gap | null;
}

const sizeOf = (entry: Entry | undefined) => (entry ? entry.key.length + entry.value.length : 0);

export function sampleOf(entry: Entry): Sample {
  return { version: Number(entry.version), revision: entry.modRevision, bytes: sizeOf(entry) };
}

export const versionsIn = ({ from, to }: Gap) => to.version - from.version - 1;

/** Takes sizes to change evenly. */
export const bytesIn = (gap: Gap) => Math.round((versionsIn(gap) * (gap.from.bytes + gap.to.bytes)) / 2);

/**
 * Works out what the database holds of a key. A key's version counts from its creation, and a compaction does not reset it. So
 * the writes between two revisions are the difference of its versions there, unless it was created anew between them.
 */
export function historyOf({ key, past, now, recent }: KeyFacts): KeyHistory {
  let [before] = past;
  const compacted = before ? 1 : 0;
  let bytes = sizeOf(before) + (recent?.bytes ?? 0);
  let puts = recent?.puts ?? 0;
  let deletions = recent?.deletions ?? 0;
  let widest: Gap | null = null;
  for (let at = 1; at < past.length + (recent ? 0 : 1); at++) {
    const after = at < past.length ? past[at] : now;
    const earlier = before?.createRevision === after?.createRevision ? before : undefined;
    if (before && !earlier) {
      deletions++;
      bytes += key.length;
    }
    const written = after ? Number(after.version) - Number(earlier?.version ?? 0) : 0;
    puts += written;
    if (written > 0) bytes += sizeOf(after);
    if (after && written > 1) {
      const to = sampleOf(after);
      const from = earlier ? sampleOf(earlier) : { ...to, version: 0, revision: after.createRevision - 1n };
      bytes += bytesIn({ from, to });
      if (!widest || written - 1 > versionsIn(widest)) widest = { from, to };
    }
    before = after;
  }
  const liveBytes = sizeOf(now);
  return {
    keys: now ? 1 : 0,
    liveBytes,
    historyBytes: Math.max(0, bytes - liveBytes),
    writes: puts + deletions,
    versions: compacted + puts,
    gap: widest,
  };
}
