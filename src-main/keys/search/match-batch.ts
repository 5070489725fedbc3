import { isAscii } from 'node:buffer';
import { createContext, Script } from 'node:vm';
import type { SearchPattern, Snippet } from '@shared/contract/search';
import { asBuffer } from '../../base/bytes/buffer';
import type { Found } from '../../base/search/needle';
import { maskBytes } from '../../base/secrets/mask';
import { canBeSlow, finderOf } from './pattern';

/** Keys or values to search, end to end: one buffer reaches a thread much faster than thousands. */
export interface Batch {
  readonly pattern: SearchPattern;
  readonly of: 'keys' | 'values';
  readonly bytes: Uint8Array;
  readonly ends: readonly number[];
}

/** A match in the item at that position of a batch. Only values get a snippet. */
export interface BatchMatch {
  readonly at: number;
  readonly found: Found;
  readonly snippet: Snippet | 'masked' | null;
  readonly hasSecrets?: true;
}

/** The time limit of a regular expression for one batch. */
export const REGEX_SECONDS = 1;
/** Bytes of a snippet. */
const [BEFORE, MATCH, AFTER] = [24, 120, 120];

/** One item of a batch, as a view. */
export function itemOf({ bytes, ends }: Pick<Batch, 'bytes' | 'ends'>, at: number): Uint8Array {
  return bytes.subarray(ends[at - 1] ?? 0, ends[at]);
}

/** The matches of a batch; null when a regular expression ran out of time. It blocks for that long, so it runs in a thread. */
export function matchBatch(batch: Batch): BatchMatch[] | null {
  const finder = finderOf(batch.pattern);
  const limited = canBeSlow(batch.pattern) ? inTime : <T>(work: () => T) => work();
  // Making a string of each key costs more than matching it.
  const text = finder.regex && isAscii(batch.bytes) ? asBuffer(batch.bytes).toString('latin1') : null;
  const matches = limited(() => {
    const all: BatchMatch[] = [];
    for (let at = 0; at < batch.ends.length; at++) {
      if (text && !finder.regex?.test(text.slice(batch.ends[at - 1] ?? 0, batch.ends[at]))) continue;
      const found = finder.find(itemOf(batch, at));
      if (found) all.push({ at, found, snippet: null });
    }
    return all;
  });
  if (!matches || batch.of === 'keys') return matches;
  // The whole value is masked first, because a piece of a secret cannot be recognised.
  const shown = matches.map((match) => ({ ...match, masked: maskedOf(itemOf(batch, match.at)) }));
  return limited(() =>
    shown.map(({ at, found, masked }): BatchMatch => {
      const place = masked ? finder.find(masked) : found;
      const snippet = place ? snippetOf(masked ?? itemOf(batch, at), place) : 'masked';
      return { at, found, snippet, ...(masked && { hasSecrets: true }) };
    }),
  );
}

/** A value without its secrets; null when it has none. */
function maskedOf(value: Uint8Array): Uint8Array | null {
  const masked = maskBytes(asBuffer(value));
  return masked === null ? null : Buffer.from(masked);
}

function snippetOf(value: Uint8Array, { from, to }: Found): Snippet {
  const line = (start: number, end: number) =>
    asBuffer(value)
      .toString('utf8', Math.max(start, 0), end)
      .replace(/[\s\p{Cc}]+/gu, ' ');
  const end = Math.min(to, from + MATCH);
  const [before, after] = [line(from - BEFORE, from), line(end, end + AFTER)];
  // A cut may go through a character.
  return {
    before: from > BEFORE ? before.replace(/^\ufffd*/, '…') : before,
    match: line(from, end),
    after: end + AFTER < value.length ? after.replace(/\ufffd?$/, '…') : after,
  };
}

const call = new Script('work()');
let context: object | undefined;

/** Only a script's time limit can stop a regular expression. null as well when it is too deep for V8's stack. */
function inTime<T>(work: () => T): T | null {
  let result: T | null = null;
  context = Object.assign(context ?? createContext(), { work: () => (result = work()) });
  try {
    call.runInContext(context, { timeout: REGEX_SECONDS * 1000 });
  } catch {
    return null;
  }
  return result;
}
