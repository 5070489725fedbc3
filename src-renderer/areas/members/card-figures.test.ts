import type { NodeState } from '@shared/contract/nodes';
import type { MemberStatus } from '@shared/contract/members';
import { describe, expect, it } from 'vitest';
import {
  killed,
  sampleCluster,
  sampleMembers,
  sampleRow,
  sampleStatus,
  sampleTrail,
  unreachable,
  up,
  sampleViews,
} from '../../members/sample';
import { figuresOf, headlineOf, statsOf } from './card-figures';

/** What the cards of n1, the leader, and of n2 say. */
function cards(state: NodeState, status: Partial<MemberStatus>, trail = sampleTrail): readonly string[] {
  const answers = state.kind === 'crashed' ? unreachable : {};
  const rows = [sampleRow(0), sampleRow(1, { status: sampleStatus(1, status), ...answers })];
  const views = sampleViews(sampleCluster([up, state]), sampleMembers(rows), trail);
  return views.map((view) => [headlineOf(view), figuresOf(view, views).join('')].join(' / '));
}
const unhealthy = {
  ...up,
  kind: 'unhealthy',
  reason: { trouble: 'port-taken', detail: '' },
  failure: null,
} as const satisfies NodeState;

describe('a card says of', () => {
  it.each([
    ['a follower, that it is in sync', up, {}, 'follower / index 1,204 · in sync'],
    [
      'a follower that lags a little, by how much',
      up,
      { raftIndex: '1199' },
      'follower / index 1,199 · 5 behind',
    ],
    ['a follower that lacks one entry, that', up, { raftIndex: '1203' }, 'follower / index 1,203 · 1 behind'],
    ['a follower that lags, by how much', up, { raftIndex: '1100' }, 'follower / index 1,100 · 104 behind'],
    ['a follower with other data, its index alone', up, { revision: '3' }, 'follower / index 1,204'],
    ['a member of another term, that term', up, { raftTerm: '6' }, 'follower / term 6'],
    ['one that hears no leader, its index alone', up, { leader: null }, 'candidate / index 1,204'],
    ['an unhealthy one, nothing that its triangle says', unhealthy, {}, 'follower / index 1,204 · in sync'],
    ['a killed one, that it is down once', killed, {}, 'killed / '],
    ['a killed one, what it missed', killed, { raftIndex: '1192' }, 'killed / index 1,192 · 12 behind'],
    ['one without data, no index', { ...killed, isDataGone: true }, { raftIndex: '1192' }, 'data missing / '],
  ] as const)('%s', (_, state, status, said) => {
    expect(cards(state, status)).toEqual(['leader / index 1,204', said]);
  });

  it('a leader, no lower index than that of a follower that answered later', () => {
    expect(cards(up, { raftIndex: '1210' })).toEqual([
      'leader / index 1,210',
      'follower / index 1,210 · in sync',
    ]);
  });

  it('a node that we cut off, that in place of its index', () => {
    const faults = [{ id: 'f', at: '', fault: { kind: 'cut-off', node: 'n3' } as const }];
    const views = sampleViews(sampleCluster([up, up, up], { faults }), sampleMembers(), sampleTrail);
    expect(views.map((view) => figuresOf(view, views).join(''))).toEqual([
      'index 1,204',
      'index 1,204 · in sync',
      'cut off',
    ]);
  });

  it('a member of which it is not known yet whether it keeps up, its index alone', () => {
    expect(cards(up, { raftIndex: '1199' }, [])[1]).toBe('follower / index 1,199');
  });

  it('a member without a leader, its index alone', () => {
    const views = sampleViews(sampleCluster(), { ...sampleMembers(), leader: null }, sampleTrail);
    expect(views.map((view) => figuresOf(view, views).join(''))[1]).toBe('index 1,204');
  });
});

it('a card has its lag, size and latency, and no latency for a node that is down', () => {
  const behind = sampleStatus(2, { raftIndex: '1192' });
  const rows = [sampleRow(0), sampleRow(1), sampleRow(2, { status: behind, ...unreachable })];
  const views = sampleViews(sampleCluster([up, up, killed]), sampleMembers(rows), sampleTrail);
  expect(views.map((view) => statsOf(view, views).map(({ label, value }) => `${label} ${value}`))).toEqual([
    ['Index 1,204', 'Size 20 KiB', expect.stringMatching(/^Latency [\d.]+ ms$/)],
    ['Lag in sync', 'Size 20 KiB', expect.stringMatching(/^Latency [\d.]+ ms$/)],
    ['Lag 12 behind', 'Size 20 KiB', 'Latency –'],
  ]);
});
