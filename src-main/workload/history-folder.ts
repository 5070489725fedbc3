import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileFailure } from '../base/files/file-failure';
import { assertFolderIsOurs } from '../base/files/own-folder';
import { PRIVATE_FOLDER } from '../base/files/modes';

/** Histories that are kept, the new one included. */
const KEPT = 5;
const HISTORY = /^[\d-]{10}T[\d.-]{12}Z [\da-f]+\.jsonl$/;

/**
 * The path for the history of a workload that starts now; deletes the oldest ones. Throws DATA_FOLDER_GONE, and as
 * `fileFailure` when its folder cannot be made.
 */
export function placeForHistory(folder: string, id: string, now = new Date()): string {
  // Names sort by time, and Windows allows no colon in them.
  const path = join(folder, `${now.toISOString().replaceAll(':', '-')} ${id}.jsonl`);
  assertFolderIsOurs(path);
  try {
    mkdirSync(folder, { recursive: true, mode: PRIVATE_FOLDER });
    const histories = readdirSync(folder).filter((name) => HISTORY.test(name));
    for (const old of histories.sort().slice(0, -KEPT + 1)) rmSync(join(folder, old), { force: true });
  } catch (error) {
    throw fileFailure(error, folder, 'create');
  }
  return path;
}
