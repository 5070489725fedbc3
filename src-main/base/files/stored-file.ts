import { existsSync } from 'node:fs';
import { removeUnfinished, writeAtomically } from './atomic-file';
import { readRegularSync } from './regular-file';
import { errorText, Failure, isFailure } from '../failure';
import { fileFailure } from './file-failure';
import type { FileFormat, Reading } from './file-format';
import type { Log } from '../log';
import { renamePathSync } from './rename';

export interface StoredFileOptions<T extends object> {
  readonly path: string;
  readonly format: FileFormat<T>;
  /** The name of the content in the log, as a plural. */
  readonly what: string;
  readonly log: Log;
  readonly now?: () => Date;
}

/** A small file in the data folder, read once when opened and replaced as a whole. */
export class StoredFile<T extends object> {
  readonly #options: StoredFileOptions<T>;
  /** The file's text as it was last read or written. */
  #text: string | null;
  /** The content when the file was opened; null when the file was missing, damaged, or newer. */
  readonly content: T | null;
  /** FILE_NEWER when a newer app wrote the file, else null. Such a file stays unchanged, byte for byte. */
  readonly newer: Failure<'FILE_NEWER'> | null;
  /**
   * Why `content` is null: FILE_NEWER, or FILE_SET_ASIDE for a damaged file. Null when the file was read or is missing.
   */
  readonly problem: Failure<'FILE_NEWER'> | Failure<'FILE_SET_ASIDE'> | null;

  /**
   * Reads the file, and removes temporary files that a killed app left behind. Renames a damaged file to
   * `NAME.broken-DATE.json`, so that nothing is lost. Throws as `fileFailure` when the rename fails, or when a disk
   * error or the limit of open files prevents reading.
   */
  constructor(options: StoredFileOptions<T>) {
    this.#options = options;
    removeUnfinished(options.path);
    const read = readStored(options);
    this.#text = textAt(options.path);
    this.problem = read instanceof Failure ? read : null;
    this.newer = isNewer(this.problem) ? this.problem : null;
    this.content = read instanceof Failure ? null : read;
  }

  /** Throws FILE_NEWER if `write` would. Call it before work whose result must be saved. */
  refuseNewer(): void {
    // A new failure each time, since it carries the stack of the call that it refused.
    if (this.newer) throw new Failure('FILE_NEWER', this.newer.data);
  }

  /**
   * Replaces the content and writes it in today's format. A file that somebody else has edited meanwhile is first copied to
   * `NAME.edited-DATE.json`. Throws FILE_NEWER, and as `fileFailure`.
   */
  write(content: T): void {
    this.refuseNewer();
    const { path, format, what, log } = this.#options;
    try {
      const text = textAt(path);
      if (text !== null && text !== this.#text) {
        const aside = asideOf(this.#options, 'edited');
        writeAtomically(aside, text);
        log.warn(`the ${what} were edited by another program; that version was set aside`, { aside });
        this.#text = text;
      }
      const written = format.text(content);
      writeAtomically(path, written);
      this.#text = written;
    } catch (error) {
      throw fileFailure(error, path, 'write');
    }
  }
}

function isNewer(problem: Failure | null): problem is Failure<'FILE_NEWER'> {
  return problem?.code === 'FILE_NEWER';
}

function readStored<T extends object>(
  options: StoredFileOptions<T>,
): T | null | Failure<'FILE_NEWER'> | Failure<'FILE_SET_ASIDE'> {
  const { path, what, log } = options;
  if (!existsSync(path)) return null;
  const read = reading(options);
  if (read.kind === 'read') return read.content;
  if (read.kind === 'damaged') return setAside(options, `${read.field} ${read.detail}`.trim());
  const { version, known } = read;
  log.warn(`the ${what} were written by a newer version; the file is left as it is`, {
    path,
    version,
    known,
  });
  return new Failure('FILE_NEWER', { path, version, known });
}

function reading<T extends object>({ path, format }: StoredFileOptions<T>): Reading<T> {
  try {
    return format.parse(readRegularSync(path));
  } catch (error) {
    const failure = fileFailure(error, path, 'read');
    // These errors are temporary, and do not mean that the file is damaged.
    const isPassing =
      isFailure(failure) && (failure.code === 'TOO_MANY_FILES' || failure.code === 'FILE_UNUSABLE');
    if (isPassing) throw failure;
    return { kind: 'damaged', field: '', detail: errorText(error) };
  }
}

/** null for a file that is missing or cannot be read. */
function textAt(path: string): string | null {
  try {
    return readRegularSync(path);
  } catch {
    return null;
  }
}

/** The path of the backup that is made before a damaged or edited file is replaced. */
export function asideOf(
  { path, now }: Pick<StoredFileOptions<object>, 'path' | 'now'>,
  why: 'broken' | 'edited',
): string {
  const date = (now?.() ?? new Date()).toISOString().replaceAll(':', '-');
  return path.replace(/\.json$/, `.${why}-${date}.json`);
}

function setAside(options: StoredFileOptions<object>, detail: string): Failure<'FILE_SET_ASIDE'> {
  const { path, what, log } = options;
  const aside = asideOf(options, 'broken');
  try {
    renamePathSync(path, aside);
  } catch (error) {
    throw fileFailure(error, path, 'write');
  }
  log.warn(`the ${what} could not be read; they were set aside`, { aside, reason: detail });
  return new Failure('FILE_SET_ASIDE', { path, aside, detail });
}
