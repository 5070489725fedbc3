import { Buffer, isAscii } from 'node:buffer';
import { readPoint } from '@shared/bytes';
import { asBuffer } from '../bytes/buffer';
import { toLowerCaseBytes } from './lower-case';

/** The position of a match: `[from, to)`. */
export interface Found {
  readonly from: number;
  readonly to: number;
}

/** Bytes to search for. */
export interface Needle {
  /** Prepares a search in `bytes`; the result gives the first place at or after an offset, or null. */
  search(bytes: Uint8Array): (from: number) => Found | null;
}

/** Finds exactly these bytes. */
export function exactNeedle(sought: Uint8Array): Needle {
  if (sought.length > MAX_SHORT_NEEDLE) return longNeedle(sought, exactNeedle);
  const needle = Buffer.from(sought);
  return {
    search(bytes) {
      const buffer = asBuffer(bytes);
      return (start) => {
        const from = buffer.indexOf(needle, start);
        return from < 0 ? null : { from, to: from + needle.length };
      };
    },
  };
}

/**
 * Finds text regardless of case, in any alphabet. Invalid UTF-8, and letters whose other case has several letters
 * (German sharp s), match only exactly. Runs a regular expression of each letter's UTF-8 forms on the bytes read as
 * Latin-1. Takes 1.5 times as long as `exactNeedle` for a million keys.
 */
export function caselessNeedle(sought: Uint8Array): Needle {
  if (sought.length > MAX_SHORT_NEEDLE) return longNeedle(sought, caselessNeedle, toLowerCaseBytes);
  const parts = waysToWrite(sought);
  if (parts.every((ways) => ways.length === 1)) return exactNeedle(sought);
  const pattern = new RegExp(parts.map(patternOf).join(''), 'g');
  const mayBeIn = sought.length >= SKIPS_FROM && isAscii(sought) ? skippingTest(sought) : () => true;
  return {
    search(bytes) {
      if (!mayBeIn(bytes)) return () => null;
      const text = asBuffer(bytes).toString('latin1');
      return (start) => {
        pattern.lastIndex = start;
        const found = pattern.exec(text);
        return found && { from: found.index, to: found.index + found[0].length };
      };
    },
  };
}

/** Longer needles use `longNeedle`, because the fast searches are quadratic on repetitive text. Bytes. */
const MAX_SHORT_NEEDLE = 64;

/**
 * Finds a long text in linear time (Knuth, Morris and Pratt), from where `shortNeedle` finds its beginning. `fold`
 * turns bytes that count as equal into the same bytes, and keeps their length.
 */
function longNeedle(
  sought: Uint8Array,
  shortNeedle: (head: Uint8Array) => Needle,
  fold = (bytes: Uint8Array) => bytes,
): Needle {
  let cut = 0;
  while (cut <= MAX_SHORT_NEEDLE - 4) cut += readPoint(sought, cut).length;
  const head = shortNeedle(sought.subarray(0, cut));
  const wanted = fold(Uint8Array.from(sought));
  /** For each matched length, the longest shorter match that ends there, too. */
  const fallback = new Uint32Array(wanted.length + 1);
  const step = (matched: number, byte?: number) => {
    while (matched > 0 && wanted[matched] !== byte) matched = fallback[matched] ?? 0;
    return wanted[matched] === byte ? matched + 1 : 0;
  };
  for (let at = 1; at < wanted.length; at++) fallback[at + 1] = step(fallback[at] ?? 0, wanted[at]);
  return {
    search(bytes) {
      const headFrom = head.search(bytes);
      let text: Uint8Array | undefined;
      return (start) => {
        const first = headFrom(start);
        if (!first) return null;
        text ??= fold(bytes);
        for (let at = first.from, matched = 0; at < text.length; at++) {
          matched = step(matched, text[at]);
          if (matched === wanted.length) return { from: at + 1 - matched, to: at + 1 };
        }
        return null;
      };
    },
  };
}

/** From this length on, skipping is faster than the regular expression: three times at 20 bytes. */
const SKIPS_FROM = 8;
/** Upper and lower case differ by this bit in ASCII. */
const CASE_BIT = 0x20;

/**
 * Rules out bytes that cannot contain an ASCII text in any case. It is Horspool's search, on pairs of bytes: keys have
 * so few different bytes that single ones allow only short skips.
 */
function skippingTest(sought: Uint8Array): (bytes: Uint8Array) => boolean {
  const pairAt = (bytes: Uint8Array, at: number) =>
    (((bytes[at - 1] ?? 0) | CASE_BIT) << 8) | (bytes[at] ?? 0) | CASE_BIT;
  const end = new Uint8Array(sought);
  const last = end.length - 1;
  const skips = new Uint8Array(2 ** 16).fill(last);
  for (let at = 1; at <= last; at++) skips[pairAt(end, at)] = last - at;
  return (bytes) => {
    // In bytes that repeat, the regular expression is faster than these comparisons.
    let spare = bytes.length;
    for (let at = last; at < bytes.length;) {
      const skip = skips[pairAt(bytes, at)] ?? 0;
      for (let back = 1; skip === 0 && pairAt(bytes, at - back) === pairAt(end, last - back); back++)
        if (back === last - 1 || --spare === 0) return true;
      at += skip || 1;
    }
    return false;
  };
}

/** A regular expression for exactly these bytes, in a string that has one character for each byte. */
export function exactSource(sought: Uint8Array): string {
  return patternOf([Buffer.from(sought)]);
}

/** As `exactSource`, for what `caselessNeedle` finds. */
export function caselessSource(sought: Uint8Array): string {
  return waysToWrite(sought).map(patternOf).join('');
}

/** For each letter or invalid byte, its case variants as bytes. */
function waysToWrite(sought: Uint8Array): readonly (readonly Buffer[])[] {
  const parts: Buffer[][] = [];
  for (let at = 0; at < sought.length;) {
    const { point, length } = readPoint(sought, at);
    const asIs = Buffer.from(sought.subarray(at, at + length));
    const letter = point === null ? '' : String.fromCodePoint(point);
    const others = [letter.toLowerCase(), letter.toUpperCase()].filter(
      (other) => other !== letter && isOneLetter(other),
    );
    parts.push([asIs, ...others.map((other) => Buffer.from(other))]);
    at += length;
  }
  return parts;
}

function isOneLetter(text: string): boolean {
  return String.fromCodePoint(text.codePointAt(0) ?? 0) === text;
}

function patternOf(ways: readonly Buffer[]): string {
  const written = ways.map((bytes) =>
    Array.from(bytes, (byte) => `\\x${byte.toString(16).padStart(2, '0')}`).join(''),
  );
  if (written.length === 1) return written[0] ?? '';
  // A class of characters is faster than a choice.
  return ways.every(({ length }) => length === 1) ? `[${written.join('')}]` : `(?:${written.join('|')})`;
}
