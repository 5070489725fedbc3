import { expect, it } from 'vitest';
import { Terms } from './terms';

const renewedAt = (at: number) => ({ acquiredAt: at - 60_000, endsAt: at + 15_000, ttl: 15 });

it.each([-20_000, 120_000])('a renewal counts from when it was seen, by a clock that is %i ms off', (off) => {
  expect(new Terms().byOurClock(renewedAt(1e6 + off), null, 1e6)).toEqual(renewedAt(1e6));
});

it('a write that renews nothing does not extend the term', () => {
  const terms = new Terms();
  const seen = terms.byOurClock(renewedAt(9e5), null, 1e6);
  expect(terms.byOurClock(renewedAt(9e5), seen, 2e6)).toEqual(renewedAt(1e6));
});

it('a holder that takes over within the second of the last renewal has its own term', () => {
  const terms = new Terms();
  const seen = terms.byOurClock(renewedAt(1e6), null, 1e6);
  expect(terms.byOurClock({ ...renewedAt(1e6), acquiredAt: 1e6 }, seen, 1e6).acquiredAt).toBe(1e6);
});

it('a renewal that nobody saw keeps its time, unless that lies in the future', () => {
  const terms = new Terms();
  expect(terms.byOurClock(renewedAt(1e6), null, null)).toEqual(renewedAt(1e6));
  const { endsAt } = terms.byOurClock(renewedAt(Date.now() + 120_000), null, null);
  expect(endsAt).toBeLessThanOrEqual(Date.now() + 15_000);
});
