import fc from 'fast-check';
import { expect, it } from 'vitest';
import { MAX_SUBTREE } from '@shared/contract/keys';
import { fromYaml, toYaml } from './subtree-yaml';

it('indices become lists, and a name with a value keeps its children beside it', () => {
  const texts = new Map(
    Object.entries({ 'at/1': '010', 'at/0': 'web', 'gap/1': 'no', tls: 'true', 'tls/by': 'acme' }),
  );
  expect(toYaml(texts, '/')).toBe('at:\n  - web\n  - 010\ngap:\n  1: no\ntls: true\ntls/by: acme\n');
});

it('any keys and values are read back exactly', () => {
  const text = fc.string({
    unit: fc.constantFrom(...Array.from('///||01a \n\t\r:#-"\'*é'), '<<', '---'),
    maxLength: 5,
  });
  fc.assert(
    fc.property(fc.array(fc.tuple(text, text)), fc.constantFrom('/', '||', ''), (entries, delimiter) => {
      const texts = new Map(entries);
      expect(fromYaml(toYaml(texts, delimiter), delimiter)).toEqual(texts);
    }),
  );
});

it.each([
  ['a: 1\nb: c: d', 'syntax', 2],
  ['a: {b: 1}\na/b: 2', 'twice', 2],
  ['a: 1\n---\nb: 2', 'documents', 2],
  ['a: &x 1\nb: *x', 'shape', 2],
  ['', 'shape', 1],
  ['a: {}', 'shape', 1],
  ['a: !Host x', 'shape', 1],
  ['- '.repeat(9000), 'shape', 1],
])('%j is refused', (text, why, line) => {
  expect(fromYaml(text, '/')).toMatchObject({ why, line });
});

it('a value that begins with a blank line is quoted, and the others are not', () => {
  const texts = new Map([
    ['a', ' \t\n\t\n'],
    ['b', 'x'],
  ]);
  expect(toYaml(texts, '/')).toBe('a: " \\t\\n\\t\\n"\nb: x\n');
});

it('a deep key takes nine lines at most', () => {
  expect(
    toYaml(new Map([[`${'a/'.repeat(32)}k`, 'v']]), '/')
      .trimEnd()
      .split('\n'),
  ).toHaveLength(9);
});

it('the largest edit is read, and a pasted dump is refused before it is parsed', () => {
  const length = MAX_SUBTREE.keys + MAX_SUBTREE.changes;
  const largest = new Map(Array.from({ length }, (_, at) => [`k${at}${'/a'.repeat(20)}`, 'v\nw']));
  expect(fromYaml(toYaml(largest, '/'), '/')).toEqual(largest);
  expect(fromYaml(Array.from({ length: 70_000 }, (_, at) => `k${at}: v\n`).join(''), '/')).toMatchObject({
    why: 'long',
  });
});

it.each([
  ['thousands of very long keys', `? ${'k'.repeat(20_000)}\n: [${'1,'.repeat(3000)}]`],
  ['countless wrong escapes', `a: "${'\\q'.repeat(300_000)}"`],
])('a text with %s is refused', (_, text) => {
  expect(fromYaml(text, '/')).toMatchObject({ why: 'long' });
});
