import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { withFileFailures } from '../../base/files/file-failure';
import { assertFolderIsOurs } from '../../base/files/own-folder';
import { openRegular } from '../../base/files/regular-file';
import { withHome } from '../../base/files/typed-path';
import { PRIVATE_FILE, PRIVATE_FOLDER } from '../../base/files/modes';

/** An empty file that is open for writing. */
export interface NewFile {
  readonly path: string;
  readonly handle: Pick<FileHandle, 'appendFile' | 'truncate' | 'stat' | 'close'>;
}

/**
 * Creates a file for a log, and its folder, which may be relative to the user's home. The engine chooses the name, so a
 * window cannot overwrite a file or create one that another program would run. Fails as `withFileFailures` does.
 */
export function createFile(folder: string): Promise<NewFile> {
  const full = resolve(homedir(), withHome(folder));
  const time = new Date().toISOString().replace(/[-:]|\.\d+/g, '');
  const path = join(full, `watch-${time}-${randomUUID().slice(0, 8)}.jsonl`);
  return withFileFailures(full, 'create', async () => {
    assertFolderIsOurs(path);
    makeFolder(full);
    return { path, handle: await openRegular(path, 'replace', PRIVATE_FILE) };
  });
}

/** Level by level, because Node's `recursive` never ends below /proc. */
function makeFolder(path: string): void {
  if (existsSync(path) || dirname(path) === path) return;
  makeFolder(dirname(path));
  mkdirSync(path, PRIVATE_FOLDER);
}
