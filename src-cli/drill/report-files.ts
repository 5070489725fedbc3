import { access, constants, lstat, writeFile } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { withFileFailures } from '../../src-main/base/files/file-failure';
import { isUntrustedPath } from '../../src-main/base/files/owner';
import { openRegular } from '../../src-main/base/files/regular-file';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';

type ReportFile = 'html' | 'junit';

/** Call it before a drill, so that its result is not lost. */
export async function refuseUnwritable(files: readonly (string | undefined)[]): Promise<void> {
  for (const file of files)
    if (file && !(await isWritable(file)))
      throw new CommandError('NOT_WRITABLE', texts.drill.notWritable(file), texts.drill.chooseFile);
}

/** Writes the report into each file that an option names. */
export async function saveReports(
  files: Readonly<Partial<Record<ReportFile, string>>>,
  textOf: (format: ReportFile) => Promise<string | null>,
): Promise<void> {
  for (const format of ['html', 'junit'] as const) {
    const file = files[format];
    if (file) await save(file, (await textOf(format)) ?? '');
  }
}

/**
 * Creates nothing, so a drill that cannot run leaves no empty file behind. Refuses a pipe, which could block for ever,
 * a link, and a folder that another user controls.
 */
async function isWritable(file: string): Promise<boolean> {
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
