import { randomBytes } from 'node:crypto';
import { lstat, open, rm } from 'node:fs/promises';
import { Failure } from '../../base/failure';
import { withFileFailures } from '../../base/files/file-failure';
import { PRIVATE_FILE } from '../../base/files/modes';
import { renamePath } from '../../base/files/rename';

/**
 * Writes a file that only its owner can read, and returns its size in bytes. It has another name until it is complete,
 * so a failure leaves a file that was there as it was. PATH_TAKEN for a folder, a link or a device.
 */
export async function writePrivateFile(
  path: string,
  pieces: AsyncIterable<string | Uint8Array>,
): Promise<number> {
  // The rename would replace even /dev/null.
  const present = await lstat(path).catch(() => null);
  if (present && !present.isFile()) throw new Failure('PATH_TAKEN', { path });
  const partial = `${path}.${randomBytes(3).toString('hex')}.partial`;
  const onDisk = <T>(operation: () => Promise<T>) => withFileFailures(path, 'write', operation);
  const handle = await onDisk(() => open(partial, 'wx', PRIVATE_FILE));
  try {
    let writing = Promise.resolve();
    for await (const piece of pieces) {
      await writing;
      // The next piece is made while this one is written. A failure is thrown at the next `await`.
      writing = onDisk(() => handle.writeFile(piece));
      writing.catch(() => undefined);
    }
    await writing;
    return await onDisk(async () => {
      const { size } = await handle.stat();
      // Without this, some file systems may keep the rename and lose the content.
      await handle.sync();
      await handle.close();
      await renamePath(partial, path);
      return size;
    });
  } catch (error) {
    await handle.close();
    await rm(partial, { force: true });
    throw error;
  }
}
