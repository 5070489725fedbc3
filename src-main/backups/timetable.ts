import type { ScheduleRecord } from './records';

const HOUR_MS = 3_600_000;

const instant = (ms: number) => new Date(ms).toISOString();

/**
 * The schedule at the time `now`: each whole period that has passed without a backup counts as missed. When the clock was set
 * back by more than a period, a backup is due now. Returns the same object when nothing changes.
 */
export function caughtUp(schedule: ScheduleRecord, now: number): ScheduleRecord {
  const { dueAt, everyHours, missed } = schedule;
  const [due, periodMs] = [Date.parse(dueAt), everyHours * HOUR_MS];
  if (due > now + 2 * periodMs) return { ...schedule, dueAt: instant(now) };
  const periods = Math.floor((now - due) / periodMs);
  if (periods < 1) return schedule;
  return {
    ...schedule,
    dueAt: instant(due + periods * periodMs),
    missed: { count: (missed?.count ?? 0) + periods, since: missed?.since ?? dueAt },
  };
}

/** The schedule after a backup that ended at `now`. It keeps its time of day, however late the backup was. */
export function afterBackup(schedule: ScheduleRecord, now: number): ScheduleRecord {
  const [due, periodMs] = [Date.parse(schedule.dueAt), schedule.everyHours * HOUR_MS];
  const periods = Math.max(0, Math.floor((now - due) / periodMs) + 1);
  return { ...schedule, dueAt: instant(due + periods * periodMs), failedAt: null };
}

/** The schedule with another period, counted from the start of the latest one. The change itself misses nothing. */
export function withPeriod(schedule: ScheduleRecord, everyHours: number, now: number): ScheduleRecord {
  const due = Date.parse(schedule.dueAt);
  const moved = due <= now ? now : Math.max(now, due + (everyHours - schedule.everyHours) * HOUR_MS);
  return everyHours === schedule.everyHours ? schedule : { ...schedule, everyHours, dueAt: instant(moved) };
}
