import { bytesEqual } from '@shared/bytes';
import type { Entry } from '../../base/bytes/entry';

/** What a key holds. Lease 0 is none. */
export interface Content {
  readonly value: Uint8Array;
  readonly lease: bigint;
}

/** What a key held when it was read. `value` is null when it is not kept. */
export interface Previous {
  readonly value: Uint8Array | null;
  readonly size: number;
  readonly lease: bigint;
  readonly modRevision: bigint;
}

/** A write to one key. null stands for an absent key. */
export interface KeyWrite {
  readonly key: Uint8Array;
  readonly before: Previous | null;
  readonly after: Content | null;
}

/** What is written together or not at all: one key, and for a move also the key that the value leaves. */
export interface Row extends KeyWrite {
  readonly from: KeyWrite | null;
}

export function writesOf(row: Row): readonly KeyWrite[] {
  return row.from ? [row, row.from] : [row];
}

export function previousOf(entry: Pick<Entry, 'value' | 'lease' | 'modRevision'> | null): Previous | null {
  if (!entry) return null;
  return { value: entry.value, size: entry.value.length, lease: entry.lease, modRevision: entry.modRevision };
}

/** Whether a key has that value and lease, or is absent as well. */
export function holds(key: Pick<Previous, 'value' | 'lease'> | null, content: Content | null): boolean {
  if (!key || !content) return key === content;
  return key.value !== null && key.lease === content.lease && bytesEqual(key.value, content.value);
}

export function withoutValue(before: Previous | null): Previous | null {
  return before && { value: null, size: before.size, lease: before.lease, modRevision: before.modRevision };
}

export function withoutPrevious(row: Row): Row {
  if (!row.before && !row.from) return row;
  const cut = ({ key, before, after }: KeyWrite) => ({
    key,
    before: withoutValue(before),
    after,
  });
  return { ...cut(row), from: row.from && cut(row.from) };
}

/** A key as an entry of a Map. */
export function nameOf(key: Uint8Array): string {
  return Buffer.from(key.buffer, key.byteOffset, key.length).toString('latin1');
}
