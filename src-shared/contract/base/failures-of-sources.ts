import * as v from 'valibot';
import { damageReasons, unfitReasons } from './key-file-reasons';

/** The failures of files of keys. Lines count from 1, and keys are escaped, as shown. See `failures.ts`. */
export const sourceFailures = {
  KEY_FILE_DAMAGED: v.object({ name: v.string(), line: v.number(), reason: v.picklist(damageReasons) }),
  /** Two entries give the same key. */
  KEY_FILE_DUPLICATE: v.object({ name: v.string(), key: v.string(), line: v.number(), other: v.number() }),
  /** The file was exported without its secrets, so an import would overwrite them with masks. */
  KEY_FILE_MASKED: v.object({ name: v.string(), key: v.string() }),
  /** A newer version of the app wrote the file, in a format that this one does not know. */
  KEY_FILE_NEWER: v.object({ name: v.string() }),
  /** A file in a format that is read whole is beyond the limit. */
  KEY_FILE_TOO_LARGE: v.object({ name: v.string(), limitMib: v.number() }),
  /** The engine no longer keeps an upload, or an export for a download. */
  TRANSFER_GONE: v.object({}),
  /** The chosen format cannot hold this key or its value. */
  FORMAT_CANNOT_HOLD: v.object({ key: v.string(), reason: v.picklist(unfitReasons) }),
} as const;
