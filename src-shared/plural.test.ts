import { expect, it } from 'vitest';
import { pluralIn } from './plural';

it.each([
  ['en', '{n} key | {n} keys', ['0 keys', '1 key', '1,200 keys']],
  ['en', 'no keys | one key | {n} keys', ['no keys', 'one key', '1,200 keys']],
  ['en', 'keys: {n}', ['keys: 0', 'keys: 1', 'keys: 1,200']],
  ['zh', '{n} 个键', ['0 个键', '1 个键', '1,200 个键']],
  ['zh', '没有键 | {n} 个键', ['没有键', '1 个键', '1,200 个键']],
])('in %s, a count chooses among "%s"', (language, text, expected) => {
  expect([0, 1, 1200].map((count) => pluralIn(language)(text, count))).toEqual(expected);
});
