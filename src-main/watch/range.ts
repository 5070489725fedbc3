import { prefixEnd, toText } from '@shared/bytes';
import type { KeyRange } from '@shared/contract/keys';
import type { WatchRange } from '@shared/contract/watch';
import { endOf } from '@shared/key-ranges';
import { Failure } from '../base/failure';
import { truncated } from '../base/bytes/truncate';

const zero = Uint8Array.of(0);

/** The range in etcd's terms. KEY_EMPTY for an empty key or prefix; BAD_INPUT for a range that does not end after its start. */
export function keyRangeOf(range: WatchRange): KeyRange {
  if (range.kind === 'all') return { key: zero, rangeEnd: zero };
  if (range.key.length === 0) throw new Failure('KEY_EMPTY', {});
  if (range.kind === 'range') {
    const end = endOf(range);
    if (end && Buffer.compare(end, range.key) <= 0)
      throw new Failure('BAD_INPUT', {
        field: 'range.rangeEnd',
        reason: { kind: 'refused', received: truncated(toText(end)) },
      });
    return { key: range.key, rangeEnd: range.rangeEnd };
  }
  const rangeEnd = range.kind === 'prefix' ? prefixEnd(range.key) : new Uint8Array(0);
  return { key: range.key, rangeEnd };
}
