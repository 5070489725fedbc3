import type { SearchPattern } from '@shared/contract/search';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { canBeSlow } from './pattern';
import { matchBatch } from './match-batch';

function snippetOf(value: string | Buffer, text: string, mode: SearchPattern['mode'] = 'substring') {
  const bytes = Buffer.from(value);
  return matchBatch({
    pattern: { text, mode, matchCase: false },
    of: 'values',
    bytes,
    ends: [bytes.length],
  })?.[0]?.snippet;
}

it('shows a match on one line, and cuts no character in two', () => {
  expect(snippetOf(`${'é'.repeat(40)}\nÄ-12\n  b`, 'ä\\-\\d+', 'regex')).toEqual({
    before: `…${'é'.repeat(11)} `,
    match: 'Ä-12',
    after: ' b',
  });
});

it.each([
  ['a URL', 'postgres://near:hunter2@db/app'],
  ['a private key', `-----BEGIN PRIVATE KEY-----\n${'A'.repeat(500)}hunter2\n-----END x near`],
  ['a Secret in YAML', `data:\n  near: hunter2\nother: ${'x'.repeat(500)}\nkind: Secret\n`],
  ['a Secret in JSON', JSON.stringify({ kind: 'Secret', other: 'x'.repeat(500), data: { near: 'hunter2' } })],
])('shows no secret of %s, neither as the match nor beside it', (_name, value) => {
  expect(snippetOf(value, 'hunt')).toBe('masked');
  expect(snippetOf(value, 'near')).toMatchObject({ match: 'near' });
  expect(JSON.stringify([snippetOf(value, 'near'), snippetOf(value, 'near.*', 'regex')])).not.toContain(
    'ter2',
  );
});

it('shows nothing of a Secret in protobuf that could not be decoded', () => {
  expect(snippetOf('k8s\0\n\f\n\x02v1\x12\x06Secret\x12\x7fnear hunter2', 'near')).toBe('masked');
});

it.each(['substring', 'prefix', 'glob', 'regex'] as const)('finds bytes that are no text by %s', (mode) => {
  expect(snippetOf(Buffer.of(0xff, 0), '\\xff\\x00', mode)).toBeDefined();
  expect(snippetOf(Buffer.of(0xfe, 0), '\\xff\\x00', mode)).toBeUndefined();
});

it.each(['substring', 'regex'] as const)(
  'finds a long %s of ASCII in any case, as a plain scan does',
  (mode) => {
    const texts = (minLength: number) =>
      fc.string({ unit: fc.constantFrom('a', 'A', 'b', '@', '`'), minLength });
    const property = fc.property(texts(0), texts(7), texts(0), (before, text, after) => {
      const keys = [
        before + text.toUpperCase() + after,
        before + text.slice(1),
        text.slice(0, -1),
        text.replace('@', '`'),
        text,
      ];
      const ends = keys.map((_, at) => keys.slice(0, at + 1).join('').length);
      const found = matchBatch({
        pattern: { text, mode, matchCase: false },
        of: 'keys',
        bytes: Buffer.from(keys.join('')),
        ends,
      });
      expect(found?.map(({ at }) => keys[at])).toEqual(
        keys.filter((key) => key.toLowerCase().includes(text.toLowerCase())),
      );
    });
    fc.assert(property);
  },
);

it('finds a glob with a set, even one that is longer than its text', () => {
  expect(snippetOf('n3', 'n[345]', 'glob')).toBeDefined();
  expect(snippetOf('n2', 'n[345]', 'glob')).toBeUndefined();
});

it('ends for a glob that would take a backtracking matcher for ever', () => {
  expect(snippetOf('a'.repeat(10_000), `${'*a'.repeat(40)}*b`, 'glob')).toBeUndefined();
});

it.each([
  ['/users/??/*', false],
  [`*${'?'.repeat(37)}x`, true],
])('the glob %s needs the thread: %s', (text, isSlow) => {
  expect(canBeSlow({ text, mode: 'glob', matchCase: false })).toBe(isSlow);
});
