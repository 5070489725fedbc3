import type { FailureValue } from '@shared/contract/base/failures';
import { STEPS } from '@shared/contract/workload';
import { describe, expect, it } from 'vitest';
import { Tally } from './tally';

const late: FailureValue = { code: 'DEADLINE_EXCEEDED', data: { endpoint: 'http://n1', afterMs: 2000 } };
const dead: FailureValue = { code: 'NO_LEADER', data: { endpoint: 'http://n1' } };

/** An operation that is due at that time and acknowledged after so many milliseconds. */
function done(tally: Tally, dueAt: number, ms = 1, revision = 0n): void {
  tally.asked(dueAt);
  tally.acknowledged(dueAt + ms, dueAt, revision);
}

describe('a tally', () => {
  it('tells for how long nothing was acknowledged, and the longest such time', () => {
    const tally = new Tally();
    done(tally, 0);
    // Nothing is asked until 1000, so this is no silence.
    expect(tally.figures(900)).toMatchObject({ silentMs: 0, longestSilenceMs: 1 });
    tally.asked(1000);
    tally.failed(1500, dead, false);
    expect(tally.figures(2200)).toMatchObject({ silentMs: 1200, longestSilenceMs: 1200 });
    done(tally, 2300, 200);
    done(tally, 2600);
    expect(tally.figures(2700)).toMatchObject({ silentMs: 0, longestSilenceMs: 1500 });
  });

  it('goes on with a silence while others still wait', () => {
    const tally = new Tally();
    tally.asked(0);
    tally.asked(0);
    tally.acknowledged(10, 0, 0n);
    expect(tally.figures(510)).toMatchObject({ silentMs: 500 });
  });

  it('counts failures by their code, the most frequent first, and writes of unknown fate', () => {
    const tally = new Tally();
    for (const [failure, unknown] of [
      [dead, false],
      [late, true],
      [late, false],
    ] as const) {
      tally.asked(0);
      tally.failed(5, failure, unknown);
    }
    const { failed, unknown, failures } = tally.figures(10);
    expect({ failed, unknown }).toEqual({ failed: 3, unknown: 1 });
    expect(failures).toEqual([
      { count: 2, last: late },
      { count: 1, last: dead },
    ]);
  });

  it('shows a gap in the last minute as steps without anything', () => {
    const tally = new Tally();
    done(tally, 100);
    done(tally, 1100);
    expect(tally.figures(1200).steps.map(({ acknowledged }) => acknowledged)).toEqual([1, 0, 0, 0, 1]);
    expect(tally.figures(3_600_000).steps).toHaveLength(STEPS);
  });

  it('tells percentiles to a thousandth, and forgets slow times in the recent ones', () => {
    const tally = new Tally();
    for (let ms = 1; ms <= 1000; ms++) done(tally, 0, ms);
    const { latency, wholeLatency } = tally.figures(1500);
    expect(latency).toEqual(wholeLatency);
    expect(Math.abs((latency?.p50Ms ?? 0) - 500)).toBeLessThan(1);
    expect(Math.abs((latency?.p99Ms ?? 0) - 990)).toBeLessThan(2);
    done(tally, 25_000, 1);
    const later = tally.figures(26_000);
    expect(later.latency?.p99Ms).toBeCloseTo(1, 1);
    expect(later.wholeLatency?.p99Ms).toBeGreaterThan(900);
  });

  it('keeps the highest revision that was acknowledged, in whichever order answers come', () => {
    const tally = new Tally();
    expect(tally.figures(0).revision).toBeNull();
    done(tally, 0, 1, 12n);
    done(tally, 0, 2, 11n);
    expect(tally.figures(5).revision).toBe('12');
  });
});
