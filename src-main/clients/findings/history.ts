import type { KeyRange } from '@shared/contract/keys';
import type { Log } from '../../base/log';
import type { EtcdClient } from '../../etcd/client/client';
import { replay, searchStart } from '../../etcd/past/replay';
import { revisionsOf } from '../../etcd/past/span';
import { isWithin, mergeRanges } from '../../etcd/ranges';

/** The revisions after `after`, up to and including `upTo`. */
export interface Gap {
  readonly range: KeyRange;
  readonly after: bigint;
  readonly upTo: bigint;
}

export interface Change {
  readonly key: Uint8Array;
  readonly revision: bigint;
  readonly type: 'put' | 'delete';
}

export interface GapContent {
  /** In order. */
  readonly changes: readonly Change[];
  /** Whether there may be more: a part of the gap is compacted or too far back, or it has too many changes. */
  readonly isPartial: boolean;
}

/** Says what changed in each gap, in their order. */
export type History = (gaps: readonly Gap[], signal: AbortSignal) => Promise<readonly GapContent[]>;

const MAX_CHANGES = 1000;
/** Each range costs a watch, so more than these are replayed as one. */
const MAX_RANGES = 4;
const ALL_KEYS = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };

/** Asks etcd, with one replay that goes back no further than `searchStart` allows. */
export function changesIn(clientOf: () => EtcdClient | Promise<EtcdClient>, log: Log): History {
  return async (gaps, signal) => {
    const reader = { client: await clientOf(), log, signal };
    const first = gaps.map(({ after }) => after).reduce((min, each) => (each < min ? each : min));
    const last = gaps.map(({ upTo }) => upTo).reduce((max, each) => (each > max ? each : max));
    const after = await searchStart(reader, await revisionsOf(reader, ALL_KEYS.key, first || 1n), 0);
    // Revision 1 is the empty store.
    const found = gaps.map((gap) => ({
      gap,
      changes: new Array<Change>(),
      isPartial: after > (gap.after || 1n),
    }));
    const merged = mergeRanges(gaps.map(({ range }) => range));
    await replay(reader, {
      ranges: merged.length > MAX_RANGES ? [ALL_KEYS] : merged,
      after,
      upTo: last,
      take: ({ key, modRevision: revision }, isDeleted) => {
        for (const each of found) {
          const { range, after, upTo } = each.gap;
          if (revision <= after || revision > upTo || !isWithin(key, range.key, range.rangeEnd)) continue;
          if (each.changes.length === MAX_CHANGES) each.isPartial = true;
          else each.changes.push({ key: Uint8Array.from(key), revision, type: isDeleted ? 'delete' : 'put' });
        }
      },
    });
    return found.map(({ changes, isPartial }) => ({ changes, isPartial }));
  };
}
