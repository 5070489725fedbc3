import type { MemberRow, MemberStatus } from '@shared/contract/members';
import { expect, it } from 'vitest';
import { answeredRow } from './rows.fixture';
import { Stalls } from './stalls';

const leader = answeredRow({ raftTerm: '6', raftIndex: '100' });
const follower = (status: Partial<MemberStatus>) => answeredRow({ memberId: 'b', raftTerm: '6', ...status });

/** Whether the follower is stalled after each of its answers. */
function verdicts(times: readonly number[], answer: (now: number) => MemberRow): boolean[] {
  const stalls = new Stalls();
  return times.map((now) => {
    stalls.update([leader, answer(now)], now);
    return stalls.has('b');
  });
}

it.each([
  ['of an earlier term', { raftTerm: '5', raftIndex: '222' }],
  ['of the same term', { raftIndex: '99' }],
])('a member stalls when it stays at one entry %s for 5 s, until it catches up', (_, behind) => {
  const answer = (now: number) => follower(now < 6000 ? behind : { raftIndex: '100' });
  expect(verdicts([0, 4999, 5000, 6000], answer)).toEqual([false, false, true, false]);
});

it.each<[string, (now: number) => Partial<MemberStatus>]>([
  ['catches up slowly', (now) => ({ raftIndex: String(now / 1000) })],
  ['takes long to apply what it has', () => ({ raftIndex: '100', raftAppliedIndex: '99' })],
  ['knows no leader', () => ({ leader: null })],
  ['belongs to another cluster', () => ({ clusterId: 'd' })],
])('a member that %s is not stalled', (_, status) => {
  expect(verdicts([0, 6000], (now) => follower(status(now)))).toEqual([false, false]);
});

it('an old answer proves no stall', () => {
  const old = follower({});
  expect(verdicts([0, 60_000], () => old)).toEqual([false, false]);
});
