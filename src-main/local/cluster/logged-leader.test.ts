import { afterEach, expect, it, vi } from 'vitest';
import { LoggedLeader } from './logged-leader';

const START = Date.parse('2026-11-23T17:00:00.000Z');
const row = (node: string, second: number, message: string) => {
  const at = new Date(START + second * 1000).toISOString();
  return { seq: 0, node, at, level: 'info' as const, message, fields: [], caller: null };
};
function begun(): LoggedLeader {
  const logs = new LoggedLeader();
  logs.begin(new Date(START));
  logs.take(row('n2', 2, 'raft.node: b2 elected leader a1 at term 2'));
  logs.take(row('n1', 2, 'a1 became leader at term 2'));
  return logs;
}
afterEach(() => void vi.restoreAllMocks());

it('knows who leads until the leader itself logs that it does so no more', () => {
  const logs = begun();
  expect(logs.leader()).toEqual({ memberId: 'a1', name: 'n1', term: '2' });
  logs.take(row('n1', 4, 'raft.node: a1 lost leader a1 at term 2'));
  expect(logs.leader()).toBeNull();
});

it('keeps the leader of the highest term, in whatever order the lines come', () => {
  const logs = begun();
  logs.take(row('n2', 9, 'b2 became leader at term 10'));
  logs.take(row('n1', 5, 'a1 became leader at term 9'));
  expect(logs.leader()?.name).toBe('n2');
});

it('leaves out what was written before the cluster was started', () => {
  const logs = begun();
  logs.begin(new Date(START + 9000));
  expect(logs.take(row('n1', 8, 'a1 became leader at term 4'))).toBe(false);
  expect(logs.leader()).toBeNull();
});

it('takes new lines after the clock was set back', () => {
  const logs = begun();
  const now = Date.now;
  vi.spyOn(Date, 'now').mockImplementation(() => now() - 3_600_000);
  logs.take(row('n2', 5 - 3600, 'b2 became leader at term 3'));
  expect(logs.leader()?.name).toBe('n2');
});

it('knows which nodes know no leader', () => {
  const logs = begun();
  expect(logs.lacksLeader('n2')).toBe(false);
  logs.take(row('n2', 5, 'raft.node: b2 lost leader a1 at term 3'));
  expect([logs.lacksLeader('n1'), logs.lacksLeader('n2')]).toEqual([false, true]);
  logs.nodeStarts('n1');
  expect(logs.lacksLeader('n1'), 'nothing is known of a process that has said nothing').toBe(false);
  logs.take(row('n1', 6, 'a1 became follower at term 3'));
  expect(logs.lacksLeader('n1')).toBe(true);
  logs.take(row('n1', 7, 'raft.node: a1 elected leader b2 at term 4'));
  logs.take(row('n1', 7, 'a1 became follower at term 4'));
  expect(logs.lacksLeader('n1')).toBe(false);
});
