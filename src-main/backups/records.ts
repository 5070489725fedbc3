import * as v from 'valibot';
import { FileFormat } from '../base/files/file-format';

const connection = v.variant('kind', [
  v.object({ kind: v.literal('local'), cluster: v.string() }),
  v.object({ kind: v.literal('remote'), id: v.string() }),
]);
const instant = v.pipe(v.string(), v.isoTimestamp());
const positive = v.pipe(v.number(), v.integer(), v.minValue(1));

const backup = v.object({
  id: v.string(),
  connection: v.nullable(connection),
  name: v.string(),
  path: v.string(),
  takenAt: instant,
  bytes: positive,
  sha256: v.string(),
  endpoint: v.string(),
  version: v.nullable(v.string()),
  clusterId: v.nullable(v.string()),
  isCurrent: v.boolean(),
  origin: v.picklist(['user', 'schedule']),
});

const schedule = v.object({
  connection,
  everyHours: positive,
  keep: v.nullable(positive),
  folder: v.nullable(v.string()),
  /** The start of the earliest period that has no backup, and is not yet counted as missed. */
  dueAt: instant,
  /** When the latest try failed; null when it did not. */
  failedAt: v.nullable(instant),
  missed: v.nullable(v.object({ count: positive, since: instant })),
});
export type ScheduleRecord = v.InferOutput<typeof schedule>;

const records = v.object({
  /** In the order in which they were saved, which a clock that is set cannot change. */
  backups: v.array(backup),
  schedules: v.array(schedule),
  /** The paths that are being written, so that the next start can clean up after a kill. */
  unfinished: v.array(v.string()),
});
export type BackupRecords = v.InferOutput<typeof records>;

/** `backups.json`. To change it, see `FileFormat`. */
export const backupsFormat = FileFormat.first(records);
