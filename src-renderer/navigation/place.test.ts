import fc from 'fast-check';
import { expect, test } from 'vitest';
import { addressOf, type Place, placeAt } from './place';

const areas = ['members', 'keys', 'leases'] as const;

test('an address leads back to the place that it was made of', () => {
  const text = fc.string({ unit: 'binary' });
  const connection = fc.oneof(
    fc.constant(null),
    fc.record({ kind: fc.constant('local' as const), cluster: text }),
    fc.record({ kind: fc.constant('remote' as const), id: text }),
  );
  const part = fc.record({ key: text, filter: text }, { requiredKeys: [] });
  fc.assert(
    fc.property(fc.constantFrom(...areas), connection, part, (area, shown, parts) => {
      const place: Place = { area, connection: shown, parts: { ...parts } };
      expect(placeAt(addressOf(place), areas)).toEqual(place);
    }),
  );
});

test('a key with a slash and blanks can be read in its address', () => {
  const place: Place = {
    area: 'keys',
    connection: { kind: 'local', cluster: 'demo' },
    parts: { key: '/app/a b' },
  };
  expect(addressOf(place)).toBe('#/keys?local=demo&key=%2Fapp%2Fa+b');
});

test.each(['', '#', '#main', '#/nowhere', '#/keys/', 'keys'])('%j leads nowhere', (hash) => {
  expect(placeAt(hash, areas)).toBe(null);
});

test('a huge part of an address is left out', () => {
  expect(placeAt(`#/keys?key=a&filter=${'b'.repeat(100_000)}`, areas)?.parts).toEqual({ key: 'a' });
});

test('only the first parts of an address with thousands are read', () => {
  const rest = Array.from({ length: 5000 }, (_, at) => `&${at}=1`).join('');
  const parts = placeAt(`#/keys?key=a${rest}`, areas)?.parts ?? {};
  expect([parts['key'], Object.keys(parts).length]).toEqual(['a', 32]);
});
