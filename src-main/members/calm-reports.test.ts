import type { MemberRow } from '@shared/contract/members';
import { healthOf } from '@shared/health/health';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { CalmReports } from './calm-reports';
import { UNOBSERVED } from './observer';
import { answeredRow } from './rows.fixture';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function reportOf(change: Partial<MemberRow>) {
  const state = { ...UNOBSERVED, rows: [{ ...answeredRow({}), ...change }] };
  const past = { cluster: null, trail: [], stories: [], lastLeader: null, clockJumps: [] };
  return { ...state, health: healthOf(state, past) };
}

function calm() {
  const reports = new CalmReports(reportOf({}));
  vi.advanceTimersByTime(6000);
  return { reports, shown: () => reports.state.value.rows[0] };
}

it('a new round trip alone is sent later', () => {
  const { reports, shown } = calm();
  reports.take(reportOf({ roundTripMs: 2 }));
  expect(shown()?.roundTripMs).toBe(0.4);
  vi.advanceTimersByTime(10_000);
  expect(shown()?.roundTripMs).toBe(2);
});

it.each([
  ['another term', { status: answeredRow({ raftTerm: '3' }).status }],
  ['a link that became slow', { roundTripMs: 500 }],
])('%s is sent at once', (_, change) => {
  const { reports, shown } = calm();
  reports.take(reportOf(change));
  expect(shown()).toMatchObject(change);
});

it('the answers to a refresh are sent at once', () => {
  const { reports, shown } = calm();
  reports.wake();
  reports.take(reportOf({ roundTripMs: 2 }));
  expect(shown()?.roundTripMs).toBe(2);
});
