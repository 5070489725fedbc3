import * as v from 'valibot';
import { fileActions } from './reasons';

/** The failures of files and of the data folder. See `failures.ts`. */
export const fileFailures = {
  /** No space is left, or the quota of the file system is exhausted. */
  DISK_FULL: v.object({ path: v.string() }),
  /** A file that keeps growing was stopped before it filled its disk. */
  DISK_NEARLY_FULL: v.object({ path: v.string() }),
  /** The file system is read-only, because it was mounted that way or had a disk error. */
  DISK_READ_ONLY: v.object({ path: v.string() }),
  /** The system refused access. */
  NOT_PERMITTED: v.object({ path: v.string(), action: fileActions }),
  /**
   * The path has the wrong type: a folder, pipe or device instead of a file, a file instead of a folder, or a symlink
   * loop.
   */
  PATH_TAKEN: v.object({ path: v.string() }),
  /** This process or the whole system has reached its limit of open files. */
  TOO_MANY_FILES: v.object({ path: v.string() }),
  /** Somebody deleted, replaced or truncated the file while it was being written. */
  FILE_DELETED: v.object({ path: v.string() }),
  /** The file is neither valid UTF-8, nor UTF-16 with a byte order mark. `path` may be just its name. */
  NOT_TEXT: v.object({ path: v.string() }),
  /** The file holds no connections in a format that is known. `path` is its name. */
  CONNECTION_FILE_UNKNOWN: v.object({ path: v.string() }),
  /** A file of connections is not valid JSON from that line on. `path` is its name. */
  CONNECTION_FILE_DAMAGED: v.object({ path: v.string(), line: v.number() }),
  /** See `CONNECTION_FILE_LIMITS`. `path` is the file's name. */
  CONNECTION_FILE_TOO_LARGE: v.object({ path: v.string() }),
  /** The system cannot use that file or folder, such as for an error of the disk (EIO). `detail` is its own text. */
  FILE_UNUSABLE: v.object({ path: v.string(), code: v.string(), detail: v.string() }),
  /**
   * Another host (this app, or its headless host) has the data folder. `address` is where it serves its window; null for
   * one with a window of its own.
   */
  DATA_FOLDER_LOCKED: v.object({
    path: v.string(),
    pid: v.number(),
    host: v.picklist(['desktop', 'serve', 'background']),
    address: v.nullable(v.string()),
  }),
  /** The app's data folder was removed, renamed or replaced while the app runs. Nothing more is written there. */
  DATA_FOLDER_GONE: v.object({ path: v.string() }),
  /** The data folder was written by a newer version of the app. */
  DATA_FOLDER_NEWER: v.object({ path: v.string(), version: v.number() }),
  /** Another user owns the data folder, or that entry of it. */
  DATA_FOLDER_NOT_YOURS: v.object({ path: v.string() }),
  /**
   * A newer version of the app wrote that file, in format `version`; this one reads formats up to `known`. The
   * file stays unchanged and is never written.
   */
  FILE_NEWER: v.object({ path: v.string(), version: v.number(), known: v.number() }),
} as const;
