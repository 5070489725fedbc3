import { expect, it } from 'vitest';
import { answerTo, type Matches, type Query } from './matching';
import { matchesIn, nextMatch, previousMatch } from './places';

const queryOf = (text: string, more: Partial<Query> = {}): Query => ({
  text,
  matchCase: false,
  regexp: false,
  byWord: false,
  ...more,
});
const regexp = (text: string) => queryOf(text, { regexp: true });

function matches(text: string, query: Query): Matches {
  const answer = answerTo({ text, query });
  if (answer.kind !== 'matches') throw new Error(JSON.stringify(answer));
  return answer;
}

/** The text after a replacement, or why it was refused. */
function replaced(text: string, query: Query, by: string, at: number | 'all' = 'all'): string {
  const answer = answerTo({ text, query, replace: { by, at } });
  if (answer.kind === 'refused') return answer.why;
  const changes = answer.kind === 'changes' ? answer.changes : [];
  return changes.reduceRight(
    (all, { from, to, insert }) => all.slice(0, from) + insert + all.slice(to),
    text,
  );
}

it.each([
  ['a.c abc A.C', queryOf('a.c'), [0, 8]],
  ['a.c abc A.C', queryOf('a.c', { matchCase: true }), [0]],
  ['a.c abc A.C', regexp('a.c'), [0, 4, 8]],
  ['öl öls köl (öl)', queryOf('öl', { byWord: true }), [0, 12]],
  ['\u00e9 e\u0301', queryOf('\u00e9'), [0, 2]],
  ['a\nb a\\nb', regexp('a\\nb'), [0]],
  ['a\nb a\\nb', queryOf('a\\nb'), [4]],
  ['\\\\host \\', queryOf('\\\\'), [0]],
  ['a\r\nb\r\n', regexp('^'), [0, 3, 6]],
  ['a\r\nb\r\n', regexp('\\n'), [1, 4]],
  ['a\n😀\n', regexp('^'), [0, 2, 5]],
])('in %j, %j is found at %j', (text, query, starts) => {
  expect([...matches(text, query).starts]).toEqual(starts);
});

it('refuses what is no regular expression, also between the edges of a word', () => {
  const query = queryOf('a)(b', { regexp: true, byWord: true });
  expect(answerTo({ text: 'ab', query })).toEqual({ kind: 'refused', why: 'invalid' });
});

it('says when it lists only the first matches, and replaces all the same', () => {
  const text = `<${'a'.repeat(1_000_001)}>`;
  expect(matches(text, queryOf('a')).isCut).toBe(true);
  expect(replaced(text, queryOf('a'), '')).toBe('<>');
});

it.each([
  [regexp('(\\w)=(\\d)(x)?'), '$2$10$3$$$&$9\\t', '1a0$a=1$9\t 2b0$b=2$9\t'],
  [queryOf('='), '$&', 'a$&1 b$&2'],
  [queryOf('a=1'), 'D:\\new\\temp\\\\', 'D:\\new\\temp\\\\ b=2'],
  [regexp('$'), ';', 'a=1 b=2;'],
])('%j is replaced by %j', (query, by, result) => {
  expect(replaced('a=1 b=2', query, by)).toBe(result);
});

it('replaces one match, and sees the text before it', () => {
  expect(replaced('ab ab ab', regexp('(?<=a)b'), 'x', 4)).toBe('ab ax ab');
});

it.each([
  ['^', '#'],
  ['$', ';'],
  ['.*', '<$&>'],
  ['\\s+$', ''],
  ['\\s', '_'],
  ['[^=]+$', 'x'],
  ['[^\\n]*', '<$&>'],
  ['[^\\r\\n]*\\n', '$&$&'],
  ['\\n', ','],
  ['\\n{2}', '\\n'],
  ['(?<=(\\n))b(.*\\n)', '$2$1'],
  ['=', '\\n'],
  ['\\\\r|$', '\\n'],
])('replacing %j by %j treats CRLF as it treats LF', (pattern, by) => {
  const text = 'a=1 \n\nb=2\nc=3';
  const withCrlf = (lines: string) => lines.replaceAll('\n', '\r\n');
  expect(replaced(withCrlf(text), regexp(pattern), by)).toBe(withCrlf(replaced(text, regexp(pattern), by)));
});

it.each([
  ['\\r\\n', '\\n', 'a\nb\nc\n'],
  ['\\r', '', 'a\nb\nc\n'],
  ['\\x0D', '', 'a\nb\nc\n'],
  ['\\n', '\\r\\n', 'a\r\nb\r\nc\r\n'],
  ['\\r?$', ';', 'a;\r\nb;\nc;\r\n;'],
  ['\\r|^', '', 'a\nb\nc\n'],
  ['[^]+', '$&', 'a\r\nb\nc\r\n'],
])('replacing %j by %j changes mixed line ends only as it says', (pattern, by, result) => {
  expect(replaced('a\r\nb\nc\r\n', regexp(pattern), by)).toBe(result);
});

it('replaces one match behind a CRLF', () => {
  expect(replaced('a\r\na\r\na\r\n', regexp('a\\n'), 'b\\n', 3)).toBe('a\r\nb\r\na\r\n');
});

it('makes one change of many', () => {
  const text = `<${'a,'.repeat(5000)}>`;
  const replace = { by: 'bb', at: 'all' } as const;
  expect(answerTo({ text, query: queryOf('a'), replace })).toMatchObject({ changes: [{}], count: 5000 });
  expect(replaced(text, queryOf('a'), 'bb')).toBe(text.replaceAll('a', 'bb'));
});

it.each([
  ['a', 'b'.repeat(100)],
  ['a+', '$&'.repeat(100_000)],
  ['a', '\\n'.repeat(10)],
])('refuses a replacement of %s that adds too much', (pattern, by) => {
  expect(replaced('a'.repeat(100_000), regexp(pattern), by)).toBe('tooLarge');
});

it('fills a line with control characters, and changes the ends of many lines', () => {
  expect(replaced('a'.repeat(5000), regexp('a'), '\\r')).toBe('\r'.repeat(5000));
  expect(replaced('a\n'.repeat(5000), regexp('\\n'), '\\r\\n')).toBe('a\r\n'.repeat(5000));
});

it('goes round from the last match to the first, and past an empty one', () => {
  const [words, starts] = [matches('ab ab', queryOf('ab')), matches('a\nb', regexp('^'))];
  expect(nextMatch(words, { from: 0, to: 0 })).toEqual({ from: 0, to: 2 });
  expect(nextMatch(words, { from: 3, to: 5 })).toEqual({ from: 0, to: 2 });
  expect(previousMatch(words, { from: 0, to: 2 })).toEqual({ from: 3, to: 5 });
  expect(nextMatch(starts, { from: 0, to: 0 })).toEqual({ from: 2, to: 2 });
  expect(nextMatch(matches('a', queryOf('b')), { from: 0, to: 0 })).toBeNull();
});

it('lists the matches that reach into a part of the text', () => {
  const found = matchesIn(matches('ab ab ab ab', queryOf('ab')), { from: 4, to: 9 }, 10);
  expect(found.map(({ from }) => from)).toEqual([3, 6]);
});
