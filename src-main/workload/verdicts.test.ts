import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { scaled } from '../../test/support/matrix';
import { contradictionsIn } from './check';
import type { HistoryLine } from './history';
import { isLinearizable } from './search';
import { bySearch, ofLeases, ofLock, ofWatch } from './verdicts';

/** It takes 5 ms. */
function line(
  operation: 'get' | 'put',
  value: string | null,
  at: number,
  revision: number,
  more: Partial<HistoryLine> = {},
): HistoryLine {
  const answer = { answeredAt: at + 5, outcome: 'ok', revision: String(revision), failure: null } as const;
  return { client: 0, endpoint: '', key: 'k', operation, value, sentAt: at, ...answer, ...more };
}
const [a, b] = [line('put', 'a', 0, 2), line('put', 'b', 10, 3)];
const unknown = { outcome: 'unknown', revision: null } as const;

it.each([
  ['a stale read', [a, b, line('get', 'a', 20, 2)]],
  ['a lost write', [a, line('get', null, 20, 2)]],
  [
    'a doubled swap',
    [a, line('put', 'x', 10, 3, { expected: 'a' }), line('put', 'y', 10, 4, { expected: 'a' })],
  ],
  ['a refused write that is read', [a, { ...b, outcome: 'failed' as const }, line('get', 'b', 20, 3)]],
  [
    'a write without an answer that happens twice',
    [{ ...a, ...unknown }, line('get', 'a', 2, 2), b, line('get', 'a', 20, 4)],
  ],
])('both checkers find %s', (_what, lines) => {
  expect(contradictionsIn(lines)).toHaveLength(1);
  expect(bySearch(lines).outcome).toBe('broken');
});

/** What one register answers, at times that overlap; a read that `lies` has the value of some other step. */
function histories(maxLength: number, mayLie: boolean) {
  const step = fc.record({
    kind: fc.constantFrom('get', 'put', 'swap', 'unanswered'),
    early: fc.nat(25),
    late: fc.nat(25),
    lies: fc.option(fc.nat(maxLength), { freq: 2 }),
  });
  return fc.array(step, { maxLength, size: 'max' }).map((steps) => {
    const register: { value: string | null; revision: number } = { value: null, revision: 1 };
    return steps.map(({ kind, early, late, lies }, index) => {
      const [at, times] = [index * 10 - early, { answeredAt: index * 10 + late }];
      if (kind === 'get')
        return line(
          'get',
          mayLie && lies !== null ? `v${lies}` : register.value,
          at,
          register.revision,
          times,
        );
      const more = {
        ...times,
        ...(kind === 'swap' && register.value !== null && { expected: register.value }),
        ...(kind === 'unanswered' && unknown),
      };
      return line('put', (register.value = `v${index}`), at, ++register.revision, more);
    });
  });
}

function byBruteForce(left: readonly HistoryLine[], value: string | null = null): boolean {
  const answered = left.filter(({ outcome }) => outcome === 'ok');
  return (
    answered.length === 0 ||
    left.some((each) => {
      const fits = (each.operation === 'get' ? each.value : (each.expected ?? value)) === value;
      const isInTime = answered.every(({ answeredAt }) => answeredAt >= each.sentAt);
      return (
        fits &&
        isInTime &&
        byBruteForce(
          left.filter((other) => other !== each),
          each.value,
        )
      );
    })
  );
}

describe('the search', () => {
  it('agrees with trying every order', () => {
    fc.assert(
      fc.property(histories(7, true), (lines) => isLinearizable(lines) === byBruteForce(lines)),
      { numRuns: scaled(500, 5000) },
    );
  });

  it('accepts each honest history, as the check by revision does', () => {
    fc.assert(
      fc.property(
        histories(200, false),
        (lines) => isLinearizable(lines) === true && contradictionsIn(lines).length === 0,
      ),
    );
  });

  it('finds an order for each history that the check by revision accepts', () => {
    fc.assert(
      fc.property(
        histories(7, true),
        (lines) => contradictionsIn(lines).length > 0 || isLinearizable(lines) === true,
      ),
      { numRuns: scaled(500, 5000) },
    );
  });

  it('says that it gave up, and does not call that held', () => {
    const lines = [
      ...Array.from({ length: 1000 }, (_, index) => line('put', `v${index}`, 0, index + 2)),
      line('get', null, 20, 1002),
    ];
    expect(bySearch([{ ...a, key: 'other' }, ...lines])).toEqual({
      outcome: 'undecided',
      checked: 1,
      wrong: 0,
    });
  });
});

const [first, second] = [
  { revision: 2n, value: 'a' },
  { revision: 3n, value: 'b' },
];
it.each([
  ['gets each write', [first, second], [], 'held'],
  ['misses one', [second], [], 'broken'],
  ['is told that a compaction took one', [second], [{ lostFrom: 1n, lostTo: 2n }], 'held'],
  ['gets one twice', [first, second, { ...second, revision: 4n }], [], 'broken'],
  ['gets them out of order', [second, first], [], 'broken'],
  ['has not caught up', [first], [], 'undecided'],
])('a watch that %s', (_what, events, gaps, outcome) => {
  expect(ofWatch([a, b], { events, gaps }).outcome).toBe(outcome);
});

it('a lease may end late, but not early', () => {
  const outcomes = [[], [5000], [5000, 1999]].map(
    (lives) => ofLeases(lives.map((livedMs) => ({ ttlMs: 2000, livedMs }))).outcome,
  );
  expect(outcomes).toEqual(['undecided', 'held', 'broken']);
});

it('a holder of a lock must not write after the next one has', () => {
  const outcomeOf = (...tokens: readonly bigint[]) =>
    ofLock(tokens.map((token, index) => ({ token, revision: BigInt(index) }))).outcome;
  expect([outcomeOf(5n, 5n, 7n), outcomeOf(5n, 7n, 5n)]).toEqual(['held', 'broken']);
});

it('the search decides nothing about a key without an answer', () => {
  expect(bySearch([{ ...a, ...unknown }])).toMatchObject({ outcome: 'undecided', checked: 0 });
});
