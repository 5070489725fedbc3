import type { MembersState } from '@shared/contract/members';
import { expect, it, onTestFinished, vi } from 'vitest';
import { LiveValue } from '../../base/live';
import { answeredRow } from '../../members/rows.fixture';
import { followLags } from './status-feed';

it('a follower lags only by what the leader had committed before the follower answered', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const stateOf = (...indices: readonly number[]): MembersState => ({
    rows: indices.map((index, place) => ({
      ...answeredRow({ memberId: 'ab'.charAt(place), raftIndex: String(index) }),
      at: String(index),
    })),
    leader: { memberId: 'a', name: 'node a', term: '2' },
    clusters: null,
    list: null,
    isProxied: false,
  });
  const members = new LiveValue(stateOf(100, 100));
  const tell = vi.fn();
  followLags(members, tell);
  for (const indices of [
    [900, 100],
    [900, 400],
    [900, 895],
  ]) {
    vi.advanceTimersByTime(1000);
    members.value = stateOf(...indices);
  }
  expect(tell.mock.calls).toEqual([500, 0].map((entries) => ['node b', { kind: 'lags', entries }]));
});
