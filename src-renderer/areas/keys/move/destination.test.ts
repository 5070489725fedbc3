import { toText } from '@shared/bytes';
import { expect, it } from 'vitest';
import { readDestination } from './destination';

const bytes = (text: string) => new TextEncoder().encode(text);

it.each([
  ['folder', '/app/', '/apps', '/apps/'],
  ['folder', '/app/', '/apps/', '/apps/'],
  ['selection', '/app/', '', ''],
  ['selection', '', '/old', '/old'],
  ['key', '/app/a', '/app/\\xff', '/app/\\xff'],
] as const)('moves the %s %j, for which %j was typed, to %j', (of, from, typed, to) => {
  const read = readDestination(typed, { of, from: bytes(from), delimiters: [bytes('/')] });
  expect(read instanceof Uint8Array && toText(read)).toBe(to);
});

it.each(['', '\\x4', 'k'.repeat(5000)])('says why a key cannot get the name %#', (typed) => {
  expect(readDestination(typed, { of: 'key', from: bytes('a'), delimiters: [] })).toBeTypeOf('string');
});
