import type { PermittedRange } from '@shared/contract/base/failures';
import type { KeyRange } from '@shared/contract/keys';
import { endOf } from '@shared/key-ranges';

/** The ranges that a user's roles grant, as `mergeRanges` makes them. */
export interface Grants {
  readonly read: readonly KeyRange[];
  readonly write: readonly KeyRange[];
}

/** Merges ranges into as few as possible, in order, none overlapping or touching another. */
export function mergeRanges(ranges: readonly KeyRange[]): KeyRange[] {
  const merged: { key: Uint8Array; end: Uint8Array | null }[] = [];
  const sorted = [...ranges].sort((a, b) => Buffer.compare(a.key, b.key));
  for (const range of sorted) {
    const [key, end, last] = [range.key, endOf(range), merged.at(-1)];
    if (end !== null && Buffer.compare(end, key) <= 0) continue;
    if (!last || (last.end !== null && Buffer.compare(last.end, key) < 0)) merged.push({ key, end });
    else if (last.end !== null && (end === null || Buffer.compare(end, last.end) > 0)) last.end = end;
  }
  return merged.map(({ key, end }) => ({ key, rangeEnd: rangeEndOf(key, end) }));
}

/** The total size of the ranges' keys, in KiB. */
export function kibOf(ranges: readonly KeyRange[]): number {
  return Math.ceil(ranges.reduce((sum, { key, rangeEnd }) => sum + key.length + rangeEnd.length, 0) / 1024);
}

/** Whether a request for [`from`, `end`) asks for a key; without an end it asks for one, and \0 is no end. */
export function isWithin(key: Uint8Array, from: Uint8Array, end: Uint8Array): boolean {
  if (end.length === 0) return Buffer.compare(key, from) === 0;
  const isOpen = end.length === 1 && end[0] === 0;
  return Buffer.compare(key, from) >= 0 && (isOpen || Buffer.compare(key, end) < 0);
}

/** The parts of ranges (merged, in order) that are in `range`. */
export function within(range: KeyRange, ranges: readonly KeyRange[]): KeyRange[] {
  return common([range], ranges);
}

/** The parts of a range that are granted, in order, each with what is granted on all of it. */
export function permittedIn(range: KeyRange, { read, write }: Grants): PermittedRange[] {
  const [readable, writable] = [within(range, read), within(range, write)];
  const both = common(readable, writable);
  const parts = [
    ...both.map((each) => ({ ...each, access: 'readwrite' as const })),
    ...without(readable, both).map((each) => ({ ...each, access: 'read' as const })),
    ...without(writable, both).map((each) => ({ ...each, access: 'write' as const })),
  ];
  return parts.sort((a, b) => Buffer.compare(a.key, b.key));
}

/** The intersection of two merged, sorted lists of ranges, in linear time. */
export function common(some: readonly KeyRange[], others: readonly KeyRange[]): KeyRange[] {
  const found: KeyRange[] = [];
  for (let at = 0, from = 0; ;) {
    const [one, other] = [some[at], others[from]];
    if (!one || !other) return found;
    const key = Buffer.compare(one.key, other.key) < 0 ? other.key : one.key;
    const [oneEnd, otherEnd] = [endOf(one), endOf(other)];
    const end = earlier(oneEnd, otherEnd);
    if (end === null || Buffer.compare(key, end) < 0) found.push({ key, rangeEnd: rangeEndOf(key, end) });
    if (end === oneEnd) at++;
    else from++;
  }
}

/** Subtracts `others` from the `ranges` that contain them, in linear time. Both lists are merged and sorted. */
export function without(ranges: readonly KeyRange[], others: readonly KeyRange[]): KeyRange[] {
  const left: KeyRange[] = [];
  let next = 0;
  for (const range of ranges) {
    const end = endOf(range);
    let key: Uint8Array | null = range.key;
    for (let other = others[next]; key !== null && other && isBefore(other.key, end); other = others[next]) {
      if (Buffer.compare(key, other.key) < 0) left.push({ key, rangeEnd: rangeEndOf(key, other.key) });
      key = endOf(other);
      next++;
    }
    if (key !== null && isBefore(key, end)) left.push({ key, rangeEnd: rangeEndOf(key, end) });
  }
  return left;
}

function isBefore(key: Uint8Array, end: Uint8Array | null): boolean {
  return end === null || Buffer.compare(key, end) < 0;
}

/** null is the end of all keys. */
function earlier(some: Uint8Array | null, other: Uint8Array | null): Uint8Array | null {
  if (some === null || other === null) return some ?? other;
  return Buffer.compare(some, other) < 0 ? some : other;
}

function rangeEndOf(key: Uint8Array, end: Uint8Array | null): Uint8Array {
  if (end === null) return Uint8Array.of(0);
  const isOne =
    end.length === key.length + 1 && end.at(-1) === 0 && Buffer.compare(end.subarray(0, -1), key) === 0;
  return isOne ? new Uint8Array() : end;
}
