import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { LiveValue } from '../base/live';
import type { ConnectionRecord } from '../connections/stored/records';
import { Locks } from './locks';

const connection = { kind: 'remote', id: 'saved' } as const;
const copy = { kind: 'remote', id: 'copy' } as const;
let locks: Locks;
let record: Partial<ConnectionRecord> | undefined;
let published: number[];

beforeEach(() => {
  vi.useFakeTimers();
  record = { access: 'read-only', endpoints: ['http://a:1'] };
  locks = new Locks({
    recordOf: () => record as ConnectionRecord | undefined,
    originOf: () => connection.id,
    isSnapshot: () => false,
    state: new LiveValue({ connections: [], snapshots: [], secretsKept: false, problem: null }),
  });
  published = [];
  locks.onChange(() => published.push(locks.value.unlocked.length));
  locks.unlock(connection);
});
afterEach(async () => {
  await locks.dispose();
  vi.useRealTimers();
});

it('an unlock ends after ten minutes, also for an unsaved copy of the connection', () => {
  vi.advanceTimersByTime(599_000);
  expect([locks.accessOf(connection), locks.accessOf(copy)]).toEqual(['confirm', 'confirm']);
  vi.advanceTimersByTime(1000);
  expect([locks.accessOf(connection), locks.accessOf(copy)]).toEqual(['read-only', 'read-only']);
  expect(published).toEqual([1, 0]);
});

it('the time that the machine sleeps counts', () => {
  vi.setSystemTime(Date.now() + 3_600_000);
  expect(locks.closed(connection.id).value).toBe(true);
  vi.advanceTimersByTime(1000);
  expect(published).toEqual([1, 0]);
});

it('a terminal stays locked when its connection leads elsewhere or is deleted', () => {
  const closed = locks.closed(connection.id);
  expect(closed.value).toBe(false);
  record = { access: 'read-write', endpoints: ['http://b:1'] };
  expect(closed.value).toBe(true);
  record = undefined;
  expect(closed.value).toBe(true);
});
