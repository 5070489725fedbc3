import { expect, it } from 'vitest';
import type { ScheduleRecord } from './records';
import { afterBackup, caughtUp, withPeriod } from './timetable';

const at = (hour: number) => Date.UTC(2027, 0, 1) + hour * 3_600_000;
const iso = (hour: number) => new Date(at(hour)).toISOString();
const daily: ScheduleRecord = {
  connection: { kind: 'local', cluster: 'c' },
  everyHours: 24,
  keep: 7,
  folder: null,
  dueAt: iso(24),
  failedAt: null,
  missed: null,
};

it('a backup that is late by less than a period is not missed', () => {
  expect(caughtUp(daily, at(47))).toBe(daily);
});

it('each whole period without a backup is counted once', () => {
  const late = caughtUp(daily, at(80));
  expect(late).toMatchObject({ dueAt: iso(72), missed: { count: 2, since: iso(24) } });
  expect(caughtUp(late, at(81))).toBe(late);
  expect(caughtUp(late, at(96)).missed).toEqual({ count: 3, since: iso(24) });
});

it('a clock that was set far back does not stop the schedule', () => {
  expect(caughtUp(daily, at(-1000))).toMatchObject({ dueAt: iso(-1000), missed: null });
});

it('a late backup keeps the time of day, and an early one does not put off the next', () => {
  expect(afterBackup({ ...daily, failedAt: iso(24) }, at(30))).toMatchObject({
    dueAt: iso(48),
    failedAt: null,
  });
  expect(afterBackup(daily, at(10)).dueAt).toBe(iso(24));
});

it('another period counts from the last backup, and misses nothing', () => {
  expect(withPeriod(daily, 12, at(5)).dueAt).toBe(iso(12));
  expect(withPeriod(daily, 168, at(5)).dueAt).toBe(iso(168));
  expect(caughtUp(withPeriod(daily, 1, at(20)), at(20))).toMatchObject({ dueAt: iso(20), missed: null });
});
