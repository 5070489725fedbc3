import type { MembersState } from '@shared/contract/members';
import { expect, it, onTestFinished, vi } from 'vitest';
import { LiveValue } from '../../base/live';
import { answeredRow } from '../../members/rows.fixture';
import { Timeline } from '../timeline';
import { type Became, followLags, followStatus, followUnlogged } from './status-feed';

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

it.each([
  ['an older role', ['node a', 'node b']],
  ['no role', []],
])('when a log has %s, the status tells the role once, at the time when it was first seen', (_, logged) => {
  vi.useFakeTimers({ now: 1000 });
  onTestFinished(() => void vi.useRealTimers());
  const rows = ['a', 'b'].map((memberId) => answeredRow({ memberId, raftTerm: '8' }));
  const members = new LiveValue<MembersState>({
    rows,
    leader: null,
    clusters: null,
    list: null,
    isProxied: false,
  });
  const roles = new Map<string, Became>(
    logged.map((name) => [name, { kind: 'became', role: 'follower', term: '3' }]),
  );
  const tell = vi.fn();
  followUnlogged(members, roles, tell);
  for (let poll = 0; poll < 10; poll++) {
    members.value = { ...members.value };
    roles.set('node b', { kind: 'became', role: 'follower', term: '8' });
    vi.advanceTimersByTime(1000);
  }
  expect(tell.mock.calls).toEqual([['node a', { kind: 'became', role: 'leader', term: '8' }, 1_000_000]]);
});

it.each([
  ['a leader that is not an endpoint', { leader: 'b', raftTerm: '5' }, 'node a', ['leads']],
  ['terms that nobody saw', { leader: 'b', raftTerm: '7' }, null, ['leads']],
  ['a term that fell', { leader: 'b', raftTerm: '2' }, 'node a', ['reused-term', 'leads']],
  ['another cluster', { leader: 'b', raftTerm: '2', clusterId: 'ff' }, null, ['other-cluster', 'leads']],
])('a remote story accounts for %s', (_, next, about, facts) => {
  const stateOf = (status: typeof next): MembersState => ({
    rows: [answeredRow({ memberId: 'a', ...status })],
    leader: { memberId: status.leader, name: `node ${status.leader}`, term: status.raftTerm },
    clusters: null,
    list: [],
    isProxied: false,
  });
  const members = new LiveValue(stateOf({ leader: 'a', raftTerm: '4' }));
  const timeline = new Timeline();
  followStatus(members, timeline);
  members.value = stateOf(next);
  expect(timeline.stories.at(-1)).toMatchObject({
    about,
    leader: 'node b',
    parts: facts.map((kind) => ({ fact: { kind } })),
  });
});
