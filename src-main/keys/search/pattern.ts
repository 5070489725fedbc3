import { isUtf8 } from 'node:buffer';
import type { SearchPattern } from '@shared/contract/search';
import { errorText, Failure } from '../../base/failure';
import { asBuffer } from '../../base/bytes/buffer';
import { bytesOf, globRegex, literalsOf, singleWildcardsIn } from '../../base/search/glob';
import {
  caselessNeedle,
  caselessSource,
  exactNeedle,
  exactSource,
  type Found,
  type Needle,
} from '../../base/search/needle';

/** A compiled pattern. */
export interface Finder {
  /** Every match contains it, so whole chunks of keys can be passed over; null when no such bytes are known. */
  readonly needle: Needle | null;
  /** The user's regular expression, if it is one. */
  readonly regex?: RegExp;
  /** The first match in a key or a value. For a regular expression, it may never return. */
  find(bytes: Uint8Array): Found | null;
}

/** A glob takes its own length times that of the text. Characters. */
const SHORT_GLOB = 40;
/** Question marks and sets are slower than letters: each takes about 10 ms for a key of 1.5 MB. */
const FEW_MARKS = 4;

/** Whether a pattern needs the thread and its time limit. */
export function canBeSlow({ mode, text }: SearchPattern): boolean {
  if (mode !== 'glob') return mode === 'regex';
  return text.length > SHORT_GLOB || singleWildcardsIn(text) > FEW_MARKS;
}

/** Compiles a pattern. ESCAPE_INVALID, REGEX_INVALID. */
export function finderOf({ text, mode, matchCase }: SearchPattern): Finder {
  if (text === '') return { needle: null, find: () => ({ from: 0, to: 0 }) };
  if (mode === 'regex') return regexFinder(compiled(text, matchCase ? 'm' : 'mi'));
  const [needleOf, sourceOf] = matchCase ? [exactNeedle, exactSource] : [caselessNeedle, caselessSource];
  const whole = needleOf(bytesOf(text));
  if (mode === 'substring') return { needle: whole, find: (bytes) => whole.search(bytes)(0) };

  const shape = mode === 'glob' ? globRegex(text, matchCase) : new RegExp(`^${sourceOf(bytesOf(text))}`);
  const longest = (mode === 'glob' ? literalsOf(text) : [text]).reduce((a, b) =>
    a.length > b.length ? a : b,
  );
  const needle = longest === '' ? null : needleOf(bytesOf(longest));
  return {
    needle,
    // A glob matches the whole, so its longest part says best where to look.
    find: (bytes) =>
      shape.test(asBuffer(bytes).toString('latin1'))
        ? (needle?.search(bytes)(0) ?? { from: 0, to: 0 })
        : null,
  };
}

/** The flag `u` brings `\p{L}`, but refuses common habits such as `\-`. */
function compiled(source: string, flags: string): RegExp {
  let detail = '';
  for (const each of [`${flags}u`, flags]) {
    try {
      return new RegExp(source, each);
    } catch (error) {
      detail = errorText(error).split(': ').at(-1) ?? '';
    }
  }
  throw new Failure('REGEX_INVALID', { detail });
}

/** Bytes that are not UTF-8 are read as one character each, so that `\xff` finds that byte. */
function regexFinder(regex: RegExp): Finder {
  return {
    needle: null,
    regex,
    find(bytes) {
      const encoding = isUtf8(bytes) ? 'utf8' : 'latin1';
      const found = regex.exec(asBuffer(bytes).toString(encoding));
      if (!found) return null;
      const from = Buffer.byteLength(found.input.slice(0, found.index), encoding);
      return { from, to: from + Buffer.byteLength(found[0], encoding) };
    },
  };
}
