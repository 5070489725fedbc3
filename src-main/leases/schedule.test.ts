import { describe, expect, it } from 'vitest';
import { countWait, listWait, nextPoll, renewalWait } from './schedule';

const keysOf = (count: number, bytes: number) => Array<Uint8Array>(count).fill(new Uint8Array(bytes));

const expiry = { earliest: 60_000, latest: 61_000 };
const uncounted = { countAt: -Infinity, overdueAnswers: 0 };
const counted = { countAt: 1e9, overdueAnswers: 0 };

describe('a lease is asked for next', () => {
  it.each([
    ['at once when it never was', { askedAt: null, expiry: null, ...uncounted }, false, -Infinity],
    ['a second after a call that failed', { askedAt: 500, expiry: null, ...uncounted }, true, 1500],
    ['when it should end, out of view', { askedAt: 500, expiry, ...counted }, false, 61_000],
    ['after a second, in view', { askedAt: 500, expiry, ...counted }, true, 1500],
    ['at its end rather than after a second', { askedAt: 60_500, expiry, ...counted }, true, 61_000],
    ['soon, in sight with its keys not counted', { askedAt: 500, expiry, ...uncounted }, true, 600],
    ['when its keys are due', { askedAt: 500, expiry, ...counted, countAt: 900 }, true, 900],
    ['soon after its end', { askedAt: 61_000, expiry, ...counted }, false, 61_250],
    ['rarer when it is long overdue', { askedAt: 62_000, expiry, ...counted }, false, 63_000],
    [
      'still after a second, in view',
      { askedAt: 62_000, expiry, ...counted, overdueAnswers: 20 },
      true,
      63_000,
    ],
    [
      'at most every 30 s when it never has time left',
      { askedAt: 61_000, expiry, ...counted, overdueAnswers: 20 },
      false,
      91_000,
    ],
    ['every two seconds at last', { askedAt: 90_000, expiry, ...counted }, false, 92_000],
  ] as const)('%s', (_, state, visible, at) => {
    expect(nextPoll(state, visible)).toBe(at);
  });
});

it('few keys are counted every five seconds, many rarer, and those one may not read every minute', () => {
  expect([countWait(keysOf(3, 20), 1), countWait(keysOf(100_000, 20), 1), countWait('denied', 1)]).toEqual([
    5000, 200_000, 60_000,
  ]);
});

it.each([
  ['less often when they are long', keysOf(50, 1e6), 500, 50_000],
  ['less often over a narrow link', keysOf(300, 60), 12_000, 120_000],
  ['as usual after a small answer has waited for an election', keysOf(3, 20), 12_000, 5000],
])('keys are counted %s', (_, keys, tookMs, wait) => {
  expect(countWait(keys, tookMs)).toBe(wait);
});

it('leases are listed every second, sooner when one should have ended, and never most of the time', () => {
  expect([listWait(3, false), listWait(3, true), listWait(null, true)]).toEqual([1000, 250, 1000]);
  expect(listWait(400, true)).toBe(4000);
});

it('a lease is renewed every third of its time, a very long one every hour', () => {
  expect([renewalWait(3), renewalWait(9_000_000_000)]).toEqual([1000, 3_600_000]);
});
