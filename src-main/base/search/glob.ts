import { fromText } from '@shared/bytes';
import { Failure } from '../failure';
import { caselessSource, exactSource } from './needle';

/** What is not literal in a glob: stars, a question mark, or a set. A `[` that is never closed is literal. */
const WILDCARD = /(\*+|\?|\[[!^]?[^][^\]]*\])/;
/** A member of a set: a character or an escape, or a range of two. */
const MEMBER = /(\\x..|\\\\|[^])(?:-(\\x..|\\\\|[^]))?/gu;
/** A byte with those that continue it in UTF-8. */
const CHARACTER = '[^\\x80-\\xbf][\\x80-\\xbf]*(?![\\x80-\\xbf])';

/** The bytes of an escaped text. ESCAPE_INVALID. */
export function bytesOf(text: string): Buffer {
  const parsed = fromText(text);
  if (!parsed.ok) throw new Failure('ESCAPE_INVALID', { position: parsed.at, found: parsed.found });
  return Buffer.from(parsed.bytes);
}

/** The escaped texts between a glob's wildcards. Every match contains them. */
export function literalsOf(glob: string): string[] {
  return glob.split(WILDCARD).filter((_, at) => at % 2 === 0);
}

/** How many wildcards of a glob stand for one character. */
export function singleWildcardsIn(glob: string): number {
  return glob.split(WILDCARD).filter((piece, at) => at % 2 === 1 && !piece.startsWith('*')).length;
}

/**
 * Compiles an escaped glob for whole keys or values that are read as Latin-1. `*` stands for any bytes, `?` for one character,
 * `[34]` or `[a-f]` for one of a set, and `[!34]` or `[^34]` for any other. A test takes at most the glob's length times that of the
 * text. ESCAPE_INVALID.
 */
export function globRegex(glob: string, matchCase: boolean): RegExp {
  const pieces = glob.split(WILDCARD).map((piece, at) => {
    if (at % 2 === 0) return literalSource(piece, matchCase);
    if (piece.startsWith('*')) return '\n';
    return piece === '?' ? CHARACTER : setSource(piece, matchCase);
  });
  // No source has a line break, so these mark the stars.
  const [head = '', ...middle] = pieces.join('').split('\n');
  const tail = middle.pop();
  // Each part between two stars is taken at its first place. A lookahead is never tried again, so stars do not multiply the time.
  const between = middle.map((part, at) => `(?=([^]*?${part}))\\${at + 1}`).join('');
  return new RegExp(tail === undefined ? `^${head}$` : `^${head}${between}[^]*${tail}$`);
}

function literalSource(text: string, matchCase: boolean): string {
  return (matchCase ? exactSource : caselessSource)(bytesOf(text));
}

function setSource(set: string, matchCase: boolean): string {
  const isNegated = /^\[[!^][^]+\]$/.test(set);
  const members = [...set.slice(isNegated ? 2 : 1, -1).matchAll(MEMBER)].flatMap(([, first = '', last]) => {
    if (last === undefined) return [literalSource(first, matchCase)];
    const ranges = [rangeSource(first, last)];
    if (!matchCase && /^\p{L}{2}$/u.test(first + last))
      ranges.push(
        rangeSource(first.toLowerCase(), last.toLowerCase()),
        rangeSource(first.toUpperCase(), last.toUpperCase()),
      );
    return ranges;
  });
  return `(?${isNegated ? '!' : '='}${members.join('|')})${CHARACTER}`;
}

/** UTF-8 sorts as its characters do, so a range compares bytes. */
function rangeSource(first: string, last: string): string {
  const atLeast = boundSource(bytesOf(first), (byte) => `[^\\x00-${byte}]`);
  const atMost = boundSource(bytesOf(last), (byte) => `[^${byte}-\\xff]`);
  return `(?=${atLeast})(?=${atMost})`;
}

/** Matches the bytes of `bound`, or those whose first different byte is `beyond` the bound's. */
function boundSource(bound: Buffer, beyond: (byte: string) => string): string {
  return [...bound]
    .map((byte) => exactSource(Uint8Array.of(byte)))
    .reduceRight((rest, byte) => `(?:${beyond(byte)}|${byte}${rest})`, '');
}
