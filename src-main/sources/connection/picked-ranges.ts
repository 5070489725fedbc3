import { prefixEnd } from '@shared/bytes';
import type { KeyRange } from '@shared/contract/keys';
import type { Listed } from '@shared/contract/sources';
import { endOf } from '@shared/key-ranges';
import { ALL_KEYS } from '../../etcd/calls/kv';
import { mergeRanges } from '../../etcd/ranges';

/** The keys of one entry of a selection. A null `end` is the end of all keys. */
interface Span {
  readonly key: Uint8Array;
  readonly end: Uint8Array | null;
  readonly isFolder: boolean;
  readonly isPicked: boolean;
}

/** The range of all keys that begin with a prefix, which may be empty. */
export function prefixRange(prefix: Uint8Array): KeyRange {
  return { key: prefix.length > 0 ? prefix : ALL_KEYS, rangeEnd: prefixEnd(prefix) };
}

/** The ranges of the picked keys, merged and in order. For each key the nearest entry decides. */
export function pickedRanges(picked: Listed, except: Listed = { keys: [], folders: [] }): KeyRange[] {
  const spans = [...spansOf(picked, true), ...spansOf(except, false)];
  spans.sort((a, b) => Buffer.compare(a.key, b.key) || Number(b.isFolder) - Number(a.isFolder));
  const ranges: KeyRange[] = [];
  const around: Span[] = [];
  let from: Uint8Array | null = ALL_KEYS;
  const advanceTo = (end: Uint8Array | null) => {
    if (from === null || !isBefore(from, end)) return;
    if (around.at(-1)?.isPicked) ranges.push({ key: from, rangeEnd: end ?? ALL_KEYS });
    from = end;
  };
  for (const span of spans) {
    for (let last = around.at(-1); last && !isBefore(span.key, last.end); last = around.at(-1)) {
      advanceTo(last.end);
      around.pop();
    }
    advanceTo(span.key);
    around.push(span);
  }
  for (let last = around.at(-1); last; last = around.at(-1)) {
    advanceTo(last.end);
    around.pop();
  }
  return mergeRanges(ranges);
}

/** Tests whether keys are in ranges that are merged and in order. The keys must come in order, too. */
export function rangeTest(ranges: readonly KeyRange[]): (key: Uint8Array) => boolean {
  let at = 0;
  let end = ranges[0] ? endOf(ranges[0]) : null;
  return (key) => {
    let range = ranges[at];
    while (range && !isBefore(key, end)) {
      range = ranges[++at];
      end = range ? endOf(range) : null;
    }
    return range !== undefined && Buffer.compare(key, range.key) >= 0;
  };
}

function spansOf({ keys, folders }: Listed, isPicked: boolean): Span[] {
  return [
    ...folders.map((key) => ({ key, end: endOf(prefixRange(key)), isFolder: true, isPicked })),
    ...keys.map((key) => ({
      key,
      end: endOf({ key, rangeEnd: new Uint8Array() }),
      isFolder: false,
      isPicked,
    })),
  ];
}

function isBefore(key: Uint8Array, end: Uint8Array | null): boolean {
  return end === null || Buffer.compare(key, end) < 0;
}
