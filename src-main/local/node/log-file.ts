import { closeSync, fstatSync, readSync, statSync, writeFileSync } from 'node:fs';
import { openRegularSync } from '../../base/files/regular-file';
import { PRIVATE_FILE } from '../../base/files/modes';
import { withFile } from '../../base/files/with-file';
import { fileFailure } from '../../base/files/file-failure';
import { renamePathSync } from '../../base/files/rename';
import { parseLogLine } from '../../logs/record';

/** A log larger than this is rotated before the next run; one old file is kept. Bytes. */
const ROTATE_BYTES = 16 * 1024 * 1024;
/** How much of the end of a run's log is searched for a reason; a Go panic with many goroutines is about 30 KiB. */
const TAIL_BYTES = 64 * 1024;
/** How much of its beginning is searched for a time. */
const HEAD_BYTES = 8 * 1024;

/** A log opened for one run. */
export interface OpenLog {
  /** The stdout and stderr of the process; whoever opened it closes it. */
  readonly descriptor: number;
  /** Where the run begins in the file, in bytes. */
  readonly offset: number;
}

/**
 * Opens a node's log for appending, and first renames a large one to `<file>.1`. The process writes to the file
 * itself, so the log outlives this app and no line is lost. Throws DISK_FULL, NOT_PERMITTED or PATH_TAKEN.
 */
export function openLog(file: string): OpenLog {
  try {
    rotate(file);
    finishLastLine(file);
    const descriptor = openRegularSync(file, 'append', PRIVATE_FILE);
    return { descriptor, offset: fstatSync(descriptor).size };
  } catch (error) {
    throw fileFailure(error, file, 'write');
  }
}

/** Closes our copy of the descriptor; the process has its own by then. */
export function closeLog({ descriptor }: OpenLog): void {
  closeSync(descriptor);
}

/** The last lines of the run that begins at `offset`, at most 64 KiB; empty when the file cannot be read. */
export function runLines(file: string, offset: number): string[] {
  try {
    return withFile(file, 'read', (descriptor) => {
      const { size } = fstatSync(descriptor);
      const begin = beginOfRun(descriptor, offset);
      const from = Math.max(begin, size - TAIL_BYTES);
      const buffer = Buffer.alloc(size - from);
      const read = readSync(descriptor, buffer, 0, buffer.length, from);
      const lines = buffer.toString('utf8', 0, read).split('\n');
      // The first line is incomplete when the run is longer than that.
      if (from > begin) lines.shift();
      return lines.filter((line) => line.trim() !== '');
    });
  } catch {
    return [];
  }
}

/** The first time that the run at `offset` has logged; null when it has logged none, or the file cannot be read. */
export function runBegin(file: string, offset: number): string | null {
  try {
    const buffer = Buffer.alloc(HEAD_BYTES);
    const read = withFile(file, 'read', (descriptor) =>
      readSync(descriptor, buffer, 0, buffer.length, beginOfRun(descriptor, offset)),
    );
    const lines = buffer.toString('utf8', 0, read).split('\n');
    return lines.map((line) => parseLogLine(line).at).find((at) => at !== null) ?? null;
  } catch {
    return null;
  }
}

/** An offset in the middle of a line predates a cut of the log. What follows it may be the text of a web page. */
function beginOfRun(descriptor: number, offset: number): number {
  return beginsLine(descriptor, offset) ? offset : 0;
}

function beginsLine(descriptor: number, offset: number): boolean {
  if (offset === 0) return true;
  const before = Buffer.alloc(1);
  readSync(descriptor, before, 0, 1, offset - 1);
  return before.toString() === '\n';
}

function finishLastLine(file: string): void {
  try {
    if (withFile(file, 'read', (descriptor) => beginsLine(descriptor, fstatSync(descriptor).size))) return;
    withFile(file, 'append', (descriptor) => writeFileSync(descriptor, '\n'));
  } catch {
    // There is no log yet, or it cannot be written, which the start reports.
  }
}

function rotate(file: string): void {
  if ((statSync(file, { throwIfNoEntry: false })?.size ?? 0) > ROTATE_BYTES)
    renamePathSync(file, `${file}.1`);
}
