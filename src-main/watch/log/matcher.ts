import { hasCapital } from '@shared/bytes';
import type { EventFilter } from '@shared/contract/watch';
import { type Condition, keyChanges, noCondition } from '@shared/contract/watch-rules';
import { signedLeaseId } from '@shared/lease-id';
import { place } from './event-chunk';
import type { Entry } from './event-log';
import { bytesOf } from '../../base/search/glob';
import { fieldOf } from '../../base/search/json-field';
import { caselessNeedle, exactNeedle } from '../../base/search/needle';
import { containing, patternOf } from './pattern';

export type Matcher = (entry: Entry) => boolean;

/** The test of a filter, which every marker passes; null for a filter that matches everything. */
export function matcherOf(filter: Partial<EventFilter>): Matcher | null {
  const { condition = noCondition } = filter;
  // The cheapest come first.
  const tests = [
    byChange(filter),
    byLease(condition),
    byKey(condition),
    bySearch(filter),
    byValue(condition),
  ].filter((test) => test !== null);
  if (tests.length === 0) return null;
  return (entry) => entry.marker !== null || tests.every((test) => test(entry));
}

/** The value of a PUT, or the one that a DELETE removed; null when that is not known. */
export function valueOf(entry: Entry): Buffer | null {
  return entry.chunk.what(entry.index) === place.deleted ? previousOf(entry) : entry.chunk.value(entry.index);
}

function previousOf({ chunk, index }: Entry): Buffer | null {
  return chunk.previousRevision(index) === null ? null : chunk.previous(index);
}

function byChange({ changes }: Partial<EventFilter>): Matcher | null {
  if (!changes || keyChanges.every((change) => changes.includes(change))) return null;
  const kinds: ReadonlySet<number> = new Set(changes.map((change) => place[change]));
  return ({ chunk, index }) => kinds.has(chunk.what(index));
}

function byLease({ lease }: Condition): Matcher | null {
  if (lease === null) return null;
  if (lease === 'any') return ({ chunk, index }) => chunk.lease(index) !== 0n;
  const id = lease === 'none' ? 0n : signedLeaseId(lease);
  // Without its previous value, nobody knows which lease a deleted key had.
  return (entry) => entry.chunk.lease(entry.index) === id && valueOf(entry) !== null;
}

function byKey({ key }: Condition): Matcher | null {
  if (key === '') return null;
  const fits = patternOf(key);
  return ({ chunk, index }) => fits(chunk.key(index));
}

function bySearch({ search, within }: Partial<EventFilter>): Matcher | null {
  if (!search || search.length === 0) return null;
  const contains = containing(search, hasCapital(search) ? exactNeedle : caselessNeedle);
  return (entry) => {
    if (within !== 'value' && contains(entry.chunk.key(entry.index))) return true;
    const value = within === 'key' ? null : valueOf(entry);
    return value !== null && contains(value);
  };
}

function byValue({ field, test, operand }: Condition): Matcher | null {
  if (field === '' && test === 'any') return null;
  const read = field === '' ? (value: Buffer) => value : fieldOf(field);
  const holds = comparison(test, operand);
  return (entry) => {
    const value = valueOf(entry);
    const now = value && read(value);
    if (test !== 'changed' || entry.chunk.what(entry.index) !== place.modified)
      return now !== null && holds(now);
    const previous = previousOf(entry);
    // It may have changed, and hiding it would say that it has not.
    if (!previous) return true;
    const before = read(previous);
    return now && before ? !now.equals(before) : now !== before;
  };
}

function comparison(test: Condition['test'], operand: string): (value: Buffer) => boolean {
  const bytes = bytesOf(operand);
  const bound = numberIn(Buffer.from(operand));
  switch (test) {
    case 'any':
    case 'changed':
      return () => true;
    case 'is':
      return (value) => value.equals(bytes);
    case 'isNot':
      return (value) => !value.equals(bytes);
    case 'contains':
      return containing(bytes);
    case 'matches':
      return patternOf(operand);
    case 'above':
      return (value) => numberIn(value) > bound;
    case 'below':
      return (value) => numberIn(value) < bound;
  }
}

/** NaN when the value is not a number. An integer of 64 bits stays exact. */
function numberIn(value: Buffer): number | bigint {
  const text = value.toString('latin1').trim();
  if (/^-?\d{16,20}$/.test(text)) return BigInt(text);
  return text === '' ? NaN : Number(text);
}
