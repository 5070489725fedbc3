import { literalSource } from '@shared/literal-source';
import { TextBuilder } from '@shared/text-builder';
import { crlfTeller, matchesAsIs, matchesAsLf, namesCr } from './crlf';

/** What the user looks for. Only a regular expression and its replacement have escapes. */
export interface Query {
  readonly text: string;
  readonly matchCase: boolean;
  readonly regexp: boolean;
  readonly byWord: boolean;
}

/** Finds the matches in `text`, or replaces them: all, or only the one that starts `at`. */
export interface Task {
  readonly text: string;
  readonly query: Query;
  readonly replace?: { readonly by: string; readonly at: number | 'all' };
}

interface Change {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

/** The matches in order. With `isCut`, the text has more. */
export interface Matches {
  readonly kind: 'matches';
  readonly starts: Int32Array;
  readonly ends: Int32Array;
  readonly isCut: boolean;
}

export type Refusal = 'invalid' | 'tooSlow' | 'tooLarge' | 'failed';

export type Answer =
  | Matches
  | { readonly kind: 'changes'; readonly changes: readonly Change[]; readonly count: number }
  | { readonly kind: 'refused'; readonly why: Refusal };

const MOST_MATCHES = 1_000_000;
/** More changes become a single one, because the editor needs seconds for a million. */
const MOST_CHANGES = 1000;
/** What replacing may add to a text: the editor takes it in one piece. */
const MOST_ADDED = { characters: 4_000_000, lines: 500_000 };

/** Any place but the inside of a word. */
const EDGE = String.raw`(?:(?<![\p{Alphabetic}\p{M}\p{N}_])|(?![\p{Alphabetic}\p{M}\p{N}_]))`;
const ESCAPES: Readonly<Record<string, string>> = { '\\n': '\n', '\\r': '\r', '\\t': '\t', '\\\\': '\\' };

const unescaped = (text: string) => text.replace(/\\[nrt\\]/g, (escape) => ESCAPES[escape] ?? escape);

/** Does a task. It may never return, so only a worker calls it. */
export function answerTo({ text, query, replace }: Task): Answer {
  try {
    const pattern = patternOf(query);
    const isAsIs = namesCr(pattern);
    const find = isAsIs ? matchesAsIs : matchesAsLf;
    if (!replace) return matchesOf(find(text, pattern, 0));
    const { by, at } = replace;
    const parts = query.regexp ? unescaped(by).split(/(\$(?:[$&]|\d+))/) : [by];
    const crlfParts = isAsIs ? parts : parts.map((part) => part.replace(/\r?\n/g, '\r\n'));
    const isCrlfAt = crlfTeller(text);
    const partsAt = (place: number) => (isCrlfAt(place) ? crlfParts : parts);
    // The places of groups make a search several times slower.
    const needsPlaces = parts.length > 1 && text.includes('\r\n');
    const placed = needsPlaces ? new RegExp(pattern, `${pattern.flags}d`) : pattern;
    if (at === 'all') return changesOf(text, find(text, placed, 0), partsAt);
    const [match] = find(text, placed, at);
    return changesOf(text, match ? [match] : [], partsAt);
  } catch (error) {
    // A pattern that is too long or too deep for the browser fails only when it runs.
    return { kind: 'refused', why: error instanceof SyntaxError ? 'invalid' : 'failed' };
  }
}

function patternOf({ text, matchCase, regexp, byWord }: Query): RegExp {
  const pattern = new RegExp(regexp ? text : literal(text), matchCase ? 'gmu' : 'gimu');
  return byWord ? new RegExp(`${EDGE}(?:${pattern.source})${EDGE}`, pattern.flags) : pattern;
}

/** A letter with an accent may be stored as one character or as two. */
function literal(text: string): string {
  const forms = new Set([text, text.normalize('NFC'), text.normalize('NFD')]);
  return [...forms].map(literalSource).join('|');
}

function matchesOf(found: Iterable<RegExpExecArray>): Matches {
  const [starts, ends]: [number[], number[]] = [[], []];
  let isCut = false;
  for (const match of found) {
    isCut = starts.length === MOST_MATCHES;
    if (isCut) break;
    starts.push(match.index);
    ends.push(match.index + match[0].length);
  }
  return { kind: 'matches', starts: Int32Array.from(starts), ends: Int32Array.from(ends), isCut };
}

/** `partsAt` gives the replacement for a place. Every second part is a reference such as `$1`. */
function changesOf(
  text: string,
  found: Iterable<RegExpExecArray>,
  partsAt: (place: number) => readonly string[],
): Answer {
  const changes: Change[] = [];
  const joined = new TextBuilder();
  let [count, end, characters, lines] = [0, 0, 0, 0];
  for (const match of found) {
    let insert = '';
    for (const [at, part] of partsAt(match.index).entries()) {
      insert += at % 2 === 0 ? part : referred(part, match);
      if (characters + insert.length - match[0].length > MOST_ADDED.characters) return TOO_LARGE;
    }
    characters += insert.length - match[0].length;
    lines += lineEndsIn(insert) - lineEndsIn(match[0]);
    if (lines > MOST_ADDED.lines) return TOO_LARGE;
    if (count > 0) joined.add(text, end, match.index);
    joined.add(insert);
    end = match.index + match[0].length;
    if (++count <= MOST_CHANGES) changes.push({ from: match.index, to: end, insert });
  }
  if (count <= MOST_CHANGES) return { kind: 'changes', changes, count };
  return {
    kind: 'changes',
    changes: [{ from: changes[0]?.from ?? 0, to: end, insert: joined.end() }],
    count,
  };
}

const TOO_LARGE: Answer = { kind: 'refused', why: 'tooLarge' };

/** What `$$`, `$&` or `$1` stands for. With fewer than ten groups, `$10` is the first group and a zero. */
function referred(reference: string, match: RegExpExecArray): string {
  if (reference === '$$') return '$';
  if (reference === '$&') return match[0];
  for (let end = reference.length; end > 1; end--) {
    const group = Number(reference.slice(1, end));
    if (group > 0 && group < match.length) return (match[group] ?? '') + reference.slice(end);
  }
  return reference;
}

function lineEndsIn(text: string): number {
  let count = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count++;
  return count;
}
