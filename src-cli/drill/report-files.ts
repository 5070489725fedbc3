import { access, constants, lstat, writeFile } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { withFileFailures } from '../../src-main/base/files/file-failure';
import { isUntrustedPath } from '../../src-main/base/files/owner';
import { openRegular } from '../../src-main/base/files/regular-file';

/**
 * Creates nothing, so a drill that cannot run leaves no empty file behind. Refuses a pipe, which could block for ever,
 * a link, and a folder that another user controls.
 */
export async function isWritable(file: string): Promise<boolean> {
  const found = await lstat(file).catch(() => null);
  if ((found && !found.isFile()) || (await isUntrustedPath(resolve(dirname(file))))) return false;
  // The final slash makes the check fail for a parent that is not a folder.
  const paths = [`${dirname(file)}/`, ...(found ? [file] : [])];
  return Promise.all(paths.map((path) => access(path, constants.W_OK))).then(
    () => true,
    () => false,
  );
}

/** Always creates a new file, in case a link or a pipe has taken its name during the drill. A private file stays private. */
export async function save(
  file: string,
  content: Parameters<typeof writeFile>[1],
  mode = 0o666,
): Promise<void> {
  const before = await lstat(file).catch(() => null);
  await withFileFailures(file, 'write', async () => {
    const handle = await openRegular(file, 'replace', before?.isFile() ? before.mode & mode : mode);
    await writeFile(handle, content).finally(() => handle.close());
  });
}
