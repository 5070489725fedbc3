import { expect, it } from 'vitest';
import { sampleEntry, sampleSite } from './site.fixture';
import { flappingIn, summaryOf } from './words';

/** Three keys with this value leave, one a second. With `joins`, each one joins just before it leaves. */
function threeLeaving(value: string, joins: boolean) {
  const change = (at: number, before: string | null, after: string | null) => ({
    revision: '1',
    at,
    keys: [{ name: String(at), service: 'web', before, after }],
  });
  return [3000, 2000, 1000].flatMap((at) => [
    change(at, value, null),
    ...(joins ? [change(at, null, value)] : []),
  ]);
}

it('an address that left three times in five minutes is flapping, whatever its keys were', () => {
  const history = threeLeaving('a:1', true);
  expect(flappingIn(history, 4000)).toEqual([{ who: 'web a:1', n: 3 }]);
  expect(flappingIn(history, 301_500)).toEqual([]);
});

it('three instances that each leave once are not flapping', () => {
  expect(flappingIn(threeLeaving('a:1', false), 4000)).toEqual([]);
  expect(flappingIn(threeLeaving('up', true), 4000)).toEqual([]);
});

it.each([
  [['1', 'b/2'], '1 has held the lock for at least 0 s. Nobody is waiting.'],
  [['b/1'], 'Nobody holds this lock. The nested lock /locks/a/b blocks it. Nobody is waiting.'],
  [['b/1', '2', 'b/3', 'c/4'], 'Nobody holds this lock. The nested lock /locks/a/b blocks it. 1 is waiting.'],
])('a key of a nested lock neither holds nor waits in %j', (names, text) => {
  const state = sampleSite(names.map((name) => sampleEntry({ name, who: name })));
  expect(summaryOf({ pattern: 'lock', prefix: '/locks/a/' }, state, 0)).toBe(text);
});

it('a term that has ended only by its holder’s clock is in doubt for as long as a term lasts', () => {
  const state = sampleSite([sampleEntry({ who: 'a', term: { acquiredAt: 0, endsAt: 1000, ttl: 8 } })]);
  expect(summaryOf({ pattern: 'election', prefix: 'k' }, state, 7000)).toContain(
    'unless its clock is behind',
  );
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
