import { expect, it } from 'vitest';
import { answeredRow } from '../../members/rows.fixture';
import { Stall } from './stall';

const at = (raftTerm: string, raftAppliedIndex: string) => answeredRow({ raftTerm, raftAppliedIndex }).status;

it('a member stalls when it stays at one entry of an earlier term for 5 s', () => {
  const stall = new Stall();
  expect([0, 4999, 5000].map((now) => stall.isLasting(at('5', '222'), '6', now))).toEqual([
    false,
    false,
    true,
  ]);
  expect(stall.isLasting(at('6', '222'), '6', 6000)).toBe(false);
});

it('one that catches up slowly does not, nor one that has no leader to follow', () => {
  const stall = new Stall();
  expect([0, 6000].map((now) => stall.isLasting(at('5', String(now)), '6', now))).toEqual([false, false]);
  expect(stall.isLasting(at('5', '6000'), null, 12_000)).toBe(false);
});
