import { isJson } from '@shared/values/json';

/** Formatted JSON, or where the syntax error is: `at` counts UTF-16 units from 0. */
export type FormattedJson =
  { readonly ok: true; readonly text: string } | { readonly ok: false; readonly at: number };

/** Deeper levels stay on one line; otherwise the indentation of a million brackets would fill the memory. */
const MAX_DEPTH = 100;
/** Once a text has grown by so many bytes, its rest stays on one line: at that depth, each `1,` grows a hundredfold. */
const MAX_ADDED = 8 * 2 ** 20;

/** The characters of JSON as bytes. END is what is read past the end of a text; no JSON contains it. */
const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const COMMA = 0x2c;
const COLON = 0x3a;
const OPEN_LIST = 0x5b;
const CLOSE_LIST = 0x5d;
const OPEN_OBJECT = 0x7b;
const CLOSE_OBJECT = 0x7d;
const LINE_END = 0x0a;
const RETURN = 0x0d;
const TAB = 0x09;
const BLANK = 0x20;
const END = 0;
const ZERO = 0x30;
const NINE = 0x39;
const MINUS = 0x2d;
const PLUS = 0x2b;
const DOT = 0x2e;
const SMALL_A = 0x61;
const SMALL_E = 0x65;
const SMALL_F = 0x66;

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/** Gives a formatted text the line ends of its source, and its final one. JSON has none inside its strings. */
function withLineEnds(formatted: string, json: Uint8Array): string {
  const text = json.at(-1) === LINE_END ? `${formatted}\n` : formatted;
  return json[json.indexOf(LINE_END) - 1] === RETURN ? text.replaceAll('\n', '\r\n') : text;
}

/** What may come next; `first…` also accepts the end of what was just opened. */
type Expected = 'value' | 'firstValue' | 'name' | 'firstName' | 'colon' | 'after';

/**
 * Formats JSON (RFC 8259), a text or its UTF-8, with two spaces per level. Changes only whitespace between tokens:
 * long numbers, escapes, duplicate names and their order stay, which `JSON.parse` would not keep. Handles any depth.
 * Half a surrogate pair becomes U+FFFD, as in a saved value.
 * It runs whenever a JSON value opens, and is written by hand for speed: on 1.5 MiB, jsonc-parser's formatter takes nine
 * times as long, and a formatter on its scanner four times.
 */
export function formatJson(of: string | Uint8Array): FormattedJson {
  const json = typeof of === 'string' ? encoder.encode(of) : of;
  const out = new Copy(json);
  const at = layOut(json, out);
  if (at === null) return { ok: true, text: withLineEnds(decoder.decode(out.end()), json) };
  return { ok: false, at: decoder.decode(json.subarray(0, at)).length };
}

/** A cut breaks a token this far before the end at most: `\u123`. Bytes. */
const MAX_BROKEN = 5;

/** Formats the first bytes of JSON, as far as they go; null when no JSON begins like this. */
export function formatJsonStart(start: Uint8Array): string | null {
  const out = new Copy(start);
  const at = layOut(start, out) ?? start.length;
  out.take(at);
  return at >= start.length - MAX_BROKEN ? decoder.decode(out.end()) : null;
}

/** Writes the formatted JSON to `out`. Returns the byte of the syntax error; null when there is none. */
function layOut(json: Uint8Array, out: Copy): number | null {
  /** The signs that will close what is open. */
  const closings: number[] = [];
  let closing = END;
  let expected: Expected = 'value';

  for (let at = 0; ;) {
    const next = blanksEnd(json, at);
    if (next > at) {
      out.take(at);
      out.skip(next);
      at = next;
    }
    if (at === json.length) {
      if (closings.length > 0 || expected !== 'after') return at;
      out.take(at);
      return null;
    }
    const sign = json[at] ?? END;
    const first: boolean = expected === 'firstValue' || expected === 'firstName';
    if (sign === closing && sign !== END && (first || expected === 'after')) {
      closings.pop();
      closing = closings.at(-1) ?? END;
      if (!first) out.newLine(at, closings.length);
      expected = 'after';
      at++;
    } else if (expected === 'after') {
      if (sign !== COMMA || closings.length === 0) return at;
      out.newLine(++at, closings.length);
      expected = closing === CLOSE_OBJECT ? 'name' : 'value';
    } else if (expected === 'colon') {
      if (sign !== COLON) return at;
      out.blank(++at);
      expected = 'value';
    } else {
      const isName: boolean = expected === 'name' || expected === 'firstName';
      if (first) out.newLine(at, closings.length);
      if (!isName && (sign === OPEN_OBJECT || sign === OPEN_LIST)) {
        closing = sign === OPEN_OBJECT ? CLOSE_OBJECT : CLOSE_LIST;
        closings.push(closing);
        expected = sign === OPEN_OBJECT ? 'firstName' : 'firstValue';
        at++;
        continue;
      }
      const end = sign === QUOTE ? stringEnd(json, at) : isName ? at : wordEnd(json, at);
      if (end <= at) return sign === QUOTE ? -end : at;
      expected = isName ? 'colon' : 'after';
      at = end;
    }
  }
}

/** A copy of some bytes, to which line ends and blanks are added. */
class Copy {
  readonly #from: Uint8Array;
  #bytes: Uint8Array;
  #filled = 0;
  /** What stands before it was copied or skipped. */
  #at = 0;

  constructor(from: Uint8Array) {
    this.#from = from;
    this.#bytes = new Uint8Array(3 * from.length);
  }

  /** Copies up to `until`. */
  take(until: number): void {
    this.#reserve(until - this.#at);
    const from = this.#from;
    const bytes = this.#bytes;
    let filled = this.#filled;
    // Faster than `set` for the few bytes between two changes.
    for (let at = this.#at; at < until; at++) bytes[filled++] = from[at] ?? 0;
    this.#filled = filled;
    this.#at = until;
  }

  /** Leaves out what stands before `until`. */
  skip(until: number): void {
    this.#at = until;
  }

  newLine(until: number, depth: number): void {
    this.take(until);
    if (depth > MAX_DEPTH || this.#filled - until > MAX_ADDED) return;
    this.#reserve(1 + 2 * depth);
    const bytes = this.#bytes;
    bytes[this.#filled++] = LINE_END;
    const end = this.#filled + 2 * depth;
    for (let at = this.#filled; at < end; at++) bytes[at] = BLANK;
    this.#filled = end;
  }

  blank(until: number): void {
    this.take(until);
    this.#reserve(1);
    this.#bytes[this.#filled++] = BLANK;
  }

  end(): Uint8Array {
    return this.#bytes.subarray(0, this.#filled);
  }

  #reserve(length: number): void {
    const needed = this.#filled + length;
    if (needed <= this.#bytes.length) return;
    const larger = new Uint8Array(2 * needed);
    larger.set(this.end());
    this.#bytes = larger;
  }
}

/** Where the syntax error of a text is; null when it is JSON. Much faster than formatting it. */
export function jsonMistake(text: string): number | null {
  if (isJson(text)) return null;
  const found = formatJson(text);
  return found.ok ? null : found.at;
}

/** Where the blanks at `at` end. */
function blanksEnd(json: Uint8Array, at: number): number {
  let end = at;
  for (;;) {
    const sign = json[end] ?? END;
    if (sign !== BLANK && sign !== LINE_END && sign !== RETURN && sign !== TAB) return end;
    end++;
  }
}

const words = ['true', 'false', 'null'].map((word) => encoder.encode(word));

/** The end of the number, true, false or null at `at`; `at` when there is none. */
function wordEnd(json: Uint8Array, at: number): number {
  const sign = json[at] ?? END;
  if (sign === MINUS || isDigit(sign)) return numberEnd(json, at);
  for (const word of words) if (word[0] === sign) return matches(json, at, word) ? at + word.length : at;
  return at;
}

function matches(json: Uint8Array, at: number, word: Uint8Array): boolean {
  for (let index = 0; index < word.length; index++) if (json[at + index] !== word[index]) return false;
  return true;
}

/** The end of the number at `at`; `at` when there is none. A broken fraction or exponent is not part of it. */
function numberEnd(json: Uint8Array, at: number): number {
  const first = json[at] === MINUS ? at + 1 : at;
  let end = json[first] === ZERO ? first + 1 : digitsEnd(json, first);
  if (end === first) return at;
  if (json[end] === DOT) {
    const fraction = digitsEnd(json, end + 1);
    if (fraction > end + 1) end = fraction;
  }
  if (((json[end] ?? END) | BLANK) !== SMALL_E) return end;
  const sign = json[end + 1];
  const power = sign === PLUS || sign === MINUS ? end + 2 : end + 1;
  const powerEnd = digitsEnd(json, power);
  return powerEnd > power ? powerEnd : end;
}

function digitsEnd(json: Uint8Array, at: number): number {
  let end = at;
  while (isDigit(json[end] ?? END)) end++;
  return end;
}

function isDigit(sign: number): boolean {
  return sign >= ZERO && sign <= NINE;
}

/**
 * The end of the string that begins at `at`; if the string is broken, the position of the error as a negative
 * number.
 */
function stringEnd(json: Uint8Array, at: number): number {
  for (let next = at + 1; ;) {
    const sign = json[next] ?? END;
    if (sign === QUOTE) return next + 1;
    if (sign === BACKSLASH) {
      const end = escapeEnd(json, next);
      if (end === next) return -next;
      next = end;
    } else if (sign >= BLANK) next++;
    else return -next;
  }
}

const shortEscapes = new Set(encoder.encode('"\\/bfnrt'));
const UNICODE = 0x75;
const UNICODE_DIGITS = 4;

/** The end of the escape at `at`; `at` when it is none. */
function escapeEnd(json: Uint8Array, at: number): number {
  const sign = json[at + 1] ?? END;
  if (shortEscapes.has(sign)) return at + 2;
  if (sign !== UNICODE) return at;
  for (let digit = at + 2; digit < at + 2 + UNICODE_DIGITS; digit++) {
    const code = json[digit] ?? END;
    const letter = code | BLANK;
    if (!isDigit(code) && !(letter >= SMALL_A && letter <= SMALL_F)) return at;
  }
  return at + 2 + UNICODE_DIGITS;
}

/** Line and column of a position in a text, both counted from 1. */
export function placeOf(text: string, at: number): { readonly line: number; readonly column: number } {
  const before = text.slice(0, at);
  return { line: before.split('\n').length, column: at - before.lastIndexOf('\n') };
}
