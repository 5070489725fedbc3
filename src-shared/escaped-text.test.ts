import { expect, it } from 'vitest';
import { escapedOf, plainOf } from './escaped-text';

it.each(['', 'a\r\nb', '\\x41\\', '\ufeffä\u202e😀\u{e0001}\0'])('%j survives escaping', (plain) => {
  expect(plainOf(escapedOf(plain))).toBe(plain);
});

it.each(['\\xff', '\\xc3a', '\\xc0\\x80', '\\xed\\xa0\\x80', '\\x4', '\\xg0', '\\'])(
  '%s has no plain text',
  (escaped) => {
    expect(plainOf(escaped)).toBeNull();
  },
);
