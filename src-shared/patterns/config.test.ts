import fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { canaryOf, propertiesOf, typeOf } from './config';
import { escapedOf, plainOf } from '../escaped-text';

it.each([
  ['true', 'boolean'],
  ['7252327498286490579', 'integer'],
  ['007', 'string'],
  ['0.5', 'number'],
  ['1m30s', 'duration'],
  ['{"a":1}', 'json'],
  ['{a}', 'string'],
  ['', 'string'],
])('%j is guessed to be of type %s', (text, type) => {
  expect(typeOf(text)).toBe(type);
});

it('any text survives being escaped, and bytes that are not UTF-8 have no text', () => {
  const text = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.string({ unit: fc.constantFrom('\\', 'x', '41', '%', '\n') }),
  );
  fc.assert(
    fc.property(text, (plain) => plainOf(escapedOf(plain)) === plain),
    { numRuns: 2000 },
  );
  expect(plainOf('a\\xff')).toBeNull();
});

it('a canary that somebody has overwritten is none', () => {
  expect(['', '1', '{"apps":1}'].map(canaryOf)).toEqual([null, null, null]);
});

it('a form reads only the usable part of a huge schema or canary', () => {
  const read = vi.fn(() => 'a');
  const huge = Object.defineProperty(new Array<string>(2000).fill('a'), 1500, { get: read });
  const properties = Object.fromEntries(huge.map((_, at) => [`k${at}`, { enum: at === 1 ? [1] : huge }]));
  const parse = vi.spyOn(JSON, 'parse').mockReturnValue({ properties, apps: huge, edits: huge });
  read.mockClear();
  const [found, canary] = [propertiesOf('{}'), canaryOf('{}')];
  parse.mockRestore();
  expect([found.size, found.get('k0'), found.get('k1'), canary]).toEqual([1000, {}, { enum: [1] }, null]);
  expect(read).toHaveBeenCalledTimes(0);
});
