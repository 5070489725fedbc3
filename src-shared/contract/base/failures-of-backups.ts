import * as v from 'valibot';

/** The failures of backups. See `failures.ts`. */
export const backupFailures = {
  /** A file of that name exists, and the user has not agreed to replace it. */
  FILE_EXISTS: v.object({ path: v.string() }),
  /** The snapshot that a member sent ended early, or does not match its SHA-256. No file was written. */
  BACKUP_DAMAGED: v.object({ endpoint: v.string() }),
  /** The disk has no room for the snapshot. */
  BACKUP_NEEDS_ROOM: v.object({ folder: v.string(), neededMiB: v.number(), freeMiB: v.number() }),
  /** The backup is no longer listed, or its file was moved, deleted or replaced. */
  BACKUP_GONE: v.object({}),
  /** The cluster has a checkpoint of that name, and the user has not agreed to replace it. */
  CHECKPOINT_EXISTS: v.object({ name: v.string() }),
  CHECKPOINT_NOT_FOUND: v.object({ name: v.string() }),
} as const;
