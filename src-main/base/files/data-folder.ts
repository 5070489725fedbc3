import { chmod, mkdir, readdir, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { AppInfo } from '@shared/contract/app';
import { Failure, systemErrorCode } from '../failure';
import { fileFailure } from './file-failure';
import { type FolderLock, lockFolder } from './folder-lock';
import { OwnFolder } from './own-folder';
import { isOfAnotherUser } from './owner';
import { readRegular } from './regular-file';
import type { Disposable } from '../lifecycle';
import { OTHERS, PRIVATE_FILE, PRIVATE_FOLDER } from './modes';

/** The format that this version writes. A folder with a higher number comes from a later version and is left alone. */
const FORMAT = 1;

export interface DataFolder extends Disposable {
  readonly path: string;
  /** Records this host's address, so that another host that finds the folder locked can show it. */
  tellAddress(address: string): Promise<void>;
}

/**
 * Opens the data folder for one engine, and creates it when it does not exist. Makes it private to its user. Keeps
 * other copies and hosts of the app out until `dispose` or the end of this process.
 *
 * Errors: DATA_FOLDER_LOCKED, DATA_FOLDER_NEWER, DATA_FOLDER_NOT_YOURS, and those of `fileFailure`.
 */
export async function openDataFolder(path: string, host: AppInfo['host']): Promise<DataFolder> {
  try {
    await mkdir(path, { recursive: true, mode: PRIVATE_FOLDER });
    await closeToOthers(path);
    const lock = await lockFolder(join(path, 'lock'), host);
    if ('takenBy' in lock) {
      const { pid, host: by, address } = lock.takenBy;
      const holder = by === 'serve' || by === 'background' ? by : 'desktop';
      throw new Failure('DATA_FOLDER_LOCKED', { path, pid, host: holder, address });
    }
    try {
      await checkFormat(path);
    } catch (error) {
      await lock.dispose();
      throw error;
    }
    const keeping = keep(path, lock);
    return {
      path,
      dispose: async () => {
        keeping.dispose();
        await lock.dispose();
      },
      tellAddress: (address) => lock.tellAddress(address),
    };
  } catch (error) {
    throw fileFailure(error, path, 'open-data-folder');
  }
}

/** How often to check that the lock file still exists. Milliseconds. */
const LOOK_EVERY_MS = 500;

/** Takes the lock again when only the lock file was removed. `assertFolderIsOurs` handles a folder that is gone. */
function keep(path: string, lock: FolderLock): { dispose(): void } {
  const own = new OwnFolder(path, lock.claim);
  const look = () => {
    if (!own.lacksClaim) return;
    // A failed write is retried at the next check.
    void lock.renew().then(
      (isOurs) => {
        if (!isOurs) own.take();
      },
      () => undefined,
    );
  };
  const timer = setInterval(look, LOOK_EVERY_MS).unref();
  return {
    dispose: () => {
      clearInterval(timer);
      own.dispose();
    },
  };
}

/**
 * Makes an existing folder private, and refuses it when another user owns it or an entry in it. The app runs programs
 * from this folder.
 */
async function closeToOthers(path: string): Promise<void> {
  const { mode, uid } = await stat(path);
  if (process.getuid && uid !== process.getuid()) throw new Failure('DATA_FOLDER_NOT_YOURS', { path });
  // Some file systems have no modes.
  if ((mode & OTHERS) !== 0) await chmod(path, mode & 0o777 & ~OTHERS).catch(() => undefined);
  for (const name of await readdir(path))
    if (await isOfAnotherUser(join(path, name)))
      throw new Failure('DATA_FOLDER_NOT_YOURS', { path: join(path, name) });
}

async function checkFormat(path: string): Promise<void> {
  const file = join(path, 'format');
  const text = await readRegular(file).catch((error: unknown) => {
    if (systemErrorCode(error) === 'ENOENT') return null;
    throw error;
  });
  if (text === null) {
    await writeFile(file, `${FORMAT}\n`, { mode: PRIVATE_FILE });
    return;
  }
  const version = Number.parseInt(text, 10);
  if (version > FORMAT) throw new Failure('DATA_FOLDER_NEWER', { path, version });
}
