import * as v from 'valibot';
import { bytes } from './bytes';

/**
 * Keys from `key` up to but without `rangeEnd`. An empty `rangeEnd` means just the one key, a single 0x00 means to
 * the last key.
 */
export const keyRange = v.object({ key: bytes, rangeEnd: bytes });

/** The ranges to which work on a folder is limited, for a user who may not use all of it. */
export const folderParts = v.optional(v.pipe(v.array(keyRange), v.minLength(1), v.maxLength(100)));
