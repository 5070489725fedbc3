import * as v from 'valibot';
import { connectionRef } from './base/connection-ref';
import { failureValue } from './base/failures';
import { count } from './base/numbers';
import { live, procedure } from './base/procedures';

/** ISO 8601, UTC. */
const instant = v.string();

/** A snapshot that Quorate saved and verified. It holds the whole cluster, whatever the connection's namespace is. */
const backup = v.object({
  id: v.string(),
  /** Null for a connection that was never saved. A backup outlives its connection. */
  connection: v.nullable(connectionRef),
  /** The connection's name at that time. */
  name: v.string(),
  path: v.string(),
  takenAt: instant,
  bytes: count,
  /** Of the database, in hex. The file ends with these 32 bytes. */
  sha256: v.string(),
  /** The member that sent it. */
  endpoint: v.string(),
  /** That member's etcd and cluster; null when it hid its status. */
  version: v.nullable(v.string()),
  clusterId: v.nullable(v.string()),
  /** Whether a quorum confirmed that the member had every acknowledged write. */
  isCurrent: v.boolean(),
  /** Only the backups of a schedule are ever deleted without the user. */
  origin: v.picklist(['user', 'schedule']),
});
export type Backup = v.InferOutput<typeof backup>;

export const MAX_KEPT_BACKUPS = 1000;

const scheduleSettings = v.object({
  everyHours: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(24 * 31)),
  /** How many of the schedule's backups stay; null for all. */
  keep: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(MAX_KEPT_BACKUPS))),
  /** An absolute path; null for the backups folder. */
  folder: v.nullable(v.string()),
});
export type ScheduleSettings = v.InferOutput<typeof scheduleSettings>;

const schedule = v.object({
  ...scheduleSettings.entries,
  connection: connectionRef,
  /** When the next backup is due, or is tried again. */
  nextAt: instant,
  /** `stopped`: a backup is due, and waits for the local cluster to run. */
  activity: v.picklist(['waiting', 'running', 'stopped']),
  /** The latest try, if it failed. */
  failed: v.nullable(v.object({ at: instant, failure: failureValue })),
  /** Backups that were due and never taken, until the user dismisses them. */
  missed: v.nullable(v.object({ count, since: instant })),
});
export type Schedule = v.InferOutput<typeof schedule>;

const backupsState = v.object({
  /** Where backups go unless the user names another place. */
  folder: v.string(),
  /** Of all connections, the newest first. An orphan's connection was deleted, or never saved. */
  backups: v.array(v.object({ ...backup.entries, isMissing: v.boolean(), isOrphan: v.boolean() })),
  schedules: v.array(schedule),
  /** Why the list could not be read: FILE_NEWER or FILE_SET_ASIDE. */
  problem: v.nullable(failureValue),
});
export type BackupsState = v.InferOutput<typeof backupsState>;
export type ListedBackup = BackupsState['backups'][number];

const backupTarget = v.variant('kind', [
  /** A new file in the backups folder. */
  v.object({ kind: v.literal('folder') }),
  /** An absolute path. */
  v.object({ kind: v.literal('path'), path: v.string(), existing: v.picklist(['keep', 'replace']) }),
]);
export type BackupTarget = v.InferOutput<typeof backupTarget>;

/** The jobs of this area, see `jobs.ts`. */
export const backupsJobs = {
  /** `name` is the connection's. */
  backUp: {
    about: v.object({ name: v.string() }),
    steps: {
      saving: v.object({ endpoint: v.string() }),
      savingUnconfirmed: v.object({ endpoint: v.string() }),
      verified: v.object({}),
      deleted: v.object({ path: v.string() }),
      notDeleted: v.object({ path: v.string() }),
    },
    result: v.object({
      backup: v.string(),
      path: v.string(),
      bytes: count,
      sha256: v.string(),
      endpoint: v.string(),
      state: v.picklist(['current', 'unconfirmed']),
    }),
  },
} as const;

const one = v.object({ backup: v.string() });
const ofConnection = v.object({ connection: connectionRef });

/** Verified snapshots of clusters, and their schedules. Nothing here writes to a cluster. */
export const backups = {
  watch: live(v.object({}), backupsState),
  /** Finds out which files are still there, for `isMissing`. */
  check: procedure.output(v.void()),
  /** Starts the job that saves a snapshot. FILE_EXISTS, PATH_TAKEN. A browser may not name a path. */
  save: procedure
    .input(v.object({ connection: connectionRef, target: backupTarget }))
    .output(v.object({ job: v.string() })),
  /** Deletes a backup's file, and takes it off the list. Another file that has taken its name stays. */
  remove: procedure.input(one).output(v.void()),
  /** Takes a backup off the list, and leaves its file alone. */
  forget: procedure.input(one).output(v.void()),
  /** For a browser: a URL of this host that sends the file once, within a minute. BACKUP_GONE, UNSUPPORTED_HERE. */
  download: procedure.input(one).output(v.object({ url: v.string() })),
  /** Sets a connection's schedule, or ends it with null. A new schedule takes its first backup at once. */
  schedule: procedure
    .input(v.object({ connection: connectionRef, settings: v.nullable(scheduleSettings) }))
    .output(v.void()),
  /** Tries a schedule's backup now. */
  runSchedule: procedure.input(ofConnection).output(v.void()),
  /** Forgets the backups that a schedule has missed. */
  dismissMissed: procedure.input(ofConnection).output(v.void()),
};
