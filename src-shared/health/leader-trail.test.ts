import type { MembersState } from '../contract/members';
import { describe, expect, it } from 'vitest';
import { lag, leadingRow, type LeaderTrail, nextTrail } from './leader-trail';
import { sampleMembers, sampleRow, sampleStatus } from './sample.fixture';

const START = Date.parse('2026-11-23T15:00:00.000Z');
const row = (index: number, seconds: number, raftIndex: number) =>
  sampleRow(index, {
    status: sampleStatus(index, { raftIndex: String(raftIndex) }),
    at: new Date(START + seconds * 1000).toISOString(),
  });

/** How far n2 is behind after each state. */
function lags(states: readonly MembersState[]): readonly (string | null)[] {
  let trail: LeaderTrail = [];
  return states.map((state) => {
    trail = nextTrail(trail, state);
    return lag(state.rows[1] ?? null, leadingRow(state.rows, state.leader), true, trail);
  });
}

describe('a member that answers', () => {
  it('keeps up under steady writes, whichever of the two was asked last', () => {
    // 100 writes a second, which the member has 20 ms later.
    const leader = (second: number) => row(0, second, 1000 + 100 * second);
    const member = (second: number) => row(1, second + 0.005, 1000 + 100 * second - 2);
    const states = Array.from({ length: 10 }, (_, second) => [
      sampleMembers([leader(second + 1), member(second)]),
      sampleMembers([leader(second + 1), member(second + 1)]),
    ]).flat();
    expect(new Set(lags(states).slice(3))).toEqual(new Set(['0']));
  });

  it('is behind by a few entries when it does not get them', () => {
    const states = [0, 1, 2, 3].map((second) =>
      sampleMembers([row(0, second, second === 0 ? 16 : 21), row(1, second, 16)]),
    );
    expect(lags(states)).toEqual(['0', '0', '5', '5']);
  });

  it('is not measured by what the leader had before its data were restored', () => {
    const states = [100, 5, 7].map((index, second) =>
      sampleMembers([row(0, second, index), row(1, second, 5)]),
    );
    expect(lags(states).at(-1)).toBe('0');
  });
});
