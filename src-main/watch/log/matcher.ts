import type { EventFilter } from '@shared/contract/watch';
import { type Condition, keyChanges, noCondition } from '@shared/contract/watch-rules';
import { signedLeaseId } from '@shared/lease-id';
import type { Decoder } from './decoder';
import { place } from './event-chunk';
import type { Entry } from './event-log';
import { bytesOf } from '../../base/search/glob';
import { containing, patternOf, searchingFor } from '../../base/search/pattern';

/** Gives a promise only when a value must be decoded. The entry need not stay valid for that. */
export type Matcher = (entry: Entry) => boolean | Promise<boolean>;

/** The test of a filter, which every marker passes; null for a filter that matches everything. */
export function matcherOf(filter: Partial<EventFilter>, decoder: Decoder): Matcher | null {
  const { condition = noCondition } = filter;
  // The cheapest come first.
  const tests = [
    byChange(filter),
    byLease(condition),
    byKey(condition),
    bySearch(filter, decoder),
    byValue(condition, decoder),
  ].filter((test) => test !== null);
  if (tests.length === 0) return null;
  return (entry) => entry.marker !== null || passesAll(tests, entry);
}

/** No test waits for another, because the log may reuse the entry's memory meanwhile. */
function passesAll(tests: readonly Matcher[], entry: Entry): boolean | Promise<boolean> {
  const later: Promise<boolean>[] = [];
  for (const test of tests) {
    const verdict = test(entry);
    if (verdict === false) return false;
    if (verdict !== true) later.push(verdict);
  }
  return later.length === 0 || Promise.all(later).then((verdicts) => verdicts.every(Boolean));
}

/** Calls `next` at once, unless it has to wait for its input. */
function whenKnown<T>(input: T | Promise<T>, next: (known: T) => boolean | Promise<boolean>) {
  return input instanceof Promise ? input.then(next) : next(input);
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

function bySearch({ search, within }: Partial<EventFilter>, decoder: Decoder): Matcher | null {
  if (!search || search.length === 0) return null;
  const contains = searchingFor(search);
  const inValue = inEitherForm(contains, decoder);
  return (entry) =>
    (within !== 'value' && contains(entry.chunk.key(entry.index))) || (within !== 'key' && inValue(entry));
}

/** Whether a value passes a test as it is stored, or as it decodes. */
function inEitherForm(holds: (value: Buffer) => boolean, decoder: Decoder): Matcher {
  return (entry) => {
    const value = valueOf(entry);
    if (value === null) return false;
    if (holds(value)) return true;
    const content = decoder.content({ key: entry.chunk.key(entry.index), value });
    return content !== value && whenKnown(content, (known) => known !== null && holds(known));
  };
}

function byValue({ field, test, operand }: Condition, decoder: Decoder): Matcher | null {
  if (field === '') return byWholeValue(test, operand, decoder);
  const [read, holds] = [decoder.field(field), comparison(test, operand)];
  return (entry) => {
    const [key, value] = [entry.chunk.key(entry.index), valueOf(entry)];
    const now = value && read({ key, value });
    if (test !== 'changed' || entry.chunk.what(entry.index) !== place.modified)
      return whenKnown(now, (known) => known !== null && holds(known));
    const previous = previousOf(entry);
    // It may have changed, and hiding it would say that it has not.
    if (!previous) return true;
    const before = read({ key, value: previous });
    return whenKnown(now, (is) => whenKnown(before, (was) => (is && was ? !is.equals(was) : is !== was)));
  };
}

function byWholeValue(test: Condition['test'], operand: string, decoder: Decoder): Matcher | null {
  if (test === 'any') return null;
  if (test === 'changed') return hasChanged;
  if (test !== 'isNot') return inEitherForm(comparison(test, operand), decoder);
  const isEqual = inEitherForm(comparison('is', operand), decoder);
  return (entry) => valueOf(entry) !== null && whenKnown(isEqual(entry), (is) => !is);
}

/** Compares the stored bytes. A modified value whose previous one is unknown may have changed. */
function hasChanged(entry: Entry): boolean {
  const value = valueOf(entry);
  if (value === null) return false;
  return entry.chunk.what(entry.index) !== place.modified || !previousOf(entry)?.equals(value);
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
