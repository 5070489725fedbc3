import { expect, it } from 'vitest';
import { mapKey } from './map-key';

const keyOf = (text: string) => mapKey(Buffer.from(text), 128);

it('a key is never a number', () => {
  expect(keyOf('65536')).not.toMatch(/^\d+$/);
});

it('long texts get short keys that still tell them apart', () => {
  const long = 'x'.repeat(20_000);
  const keys = [`${long}a`, `${long}b`, `${long}a`].map(keyOf);
  expect(new Set(keys).size).toBe(2);
  for (const key of keys) expect(key.length).toBeLessThan(128);
});
