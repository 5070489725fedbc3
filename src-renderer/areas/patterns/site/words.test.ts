import { expect, it } from 'vitest';
import { sampleEntry, sampleSite } from './site.fixture';
import { flappingIn, summaryOf } from './words';

it('an address that left three times in five minutes is flapping, whatever its keys were', () => {
  const history = [1000, 2000, 3000].map((at) => ({
    revision: '1',
    at,
    keys: [{ name: String(at), service: 'web', before: 'a:1', after: null }],
  }));
  expect(flappingIn(history, 4000)).toEqual([{ who: 'web a:1', n: 3 }]);
  expect(flappingIn(history, 301_500)).toEqual([]);
});

it('a holder is not said to have held for longer than is known, nor beyond its term', () => {
  const entry = sampleEntry({ who: 'a' });
  const state = sampleSite([entry, entry]);
  const lock = { pattern: 'lock', prefix: 'l/' } as const;
  expect(summaryOf(lock, state, 9000)).toBe('a has held the lock for at least 9 s. 1 is waiting.');
  expect(summaryOf(lock, { ...state, heldSince: 7000 }, 9000)).toContain('for 2 s.');
  const entries = [{ ...entry, term: { acquiredAt: 0, endsAt: 8000, ttl: 8 } }];
  expect(summaryOf({ pattern: 'election', prefix: 'k' }, { ...state, entries }, 9000)).toContain(
    'has not renewed',
  );
});
