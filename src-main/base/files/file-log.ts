import { appendFileSync, closeSync, constants, mkdirSync, openSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Log, LogFields } from '../log';
import { PRIVATE_FILE, PRIVATE_FOLDER } from './modes';
import { fileFailure } from './file-failure';
import { assertFolderIsOurs } from './own-folder';
import { renamePathSync } from './rename';

/** The log takes at most twice this size, in two files. */
const MAX_BYTES = 4 * 1024 * 1024;
/** Longer text in a field is cut, because it can come from servers or other programs. Characters. */
const MAX_TEXT = 4096;
/** A named pipe in the file's place would wait for its reader without O_NONBLOCK. */
const APPEND = constants.O_WRONLY | constants.O_APPEND | constants.O_CREAT | constants.O_NONBLOCK;

/**
 * Appends to `file`; when it is full it becomes `FILE.1`, in place of an older one. When the log cannot be written (full
 * disk, or the data folder is gone), drops entries silently and the engine keeps running.
 * Throws as `fileFailure` when its folder cannot be made.
 */
export function fileLog(file: string, maxBytes = MAX_BYTES): Log {
  let bytes = beginLog(file);
  const write = (level: string, message: string, fields: LogFields = {}) => {
    try {
      assertFolderIsOurs(file);
      const entry = { at: new Date().toISOString(), level, message, ...fields };
      const line = `${JSON.stringify(entry, (_, value: unknown) => cut(value))}\n`;
      const size = Buffer.byteLength(line);
      if (bytes > 0 && bytes + size > maxBytes) {
        renamePathSync(file, `${file}.1`);
        bytes = 0;
      }
      const descriptor = openSync(file, APPEND, PRIVATE_FILE);
      try {
        appendFileSync(descriptor, line);
      } finally {
        closeSync(descriptor);
      }
      bytes += size;
    } catch {
      // There is no place left to report this.
    }
  };
  return {
    info: (message, fields) => write('info', message, fields),
    warn: (message, fields) => write('warn', message, fields),
    error: (message, fields) => write('error', message, fields),
  };
}

/** Makes the log's folder, and returns the size of the log so far. */
function beginLog(file: string): number {
  const folder = dirname(file);
  try {
    mkdirSync(folder, { recursive: true, mode: PRIVATE_FOLDER });
    return statSync(file, { throwIfNoEntry: false })?.size ?? 0;
  } catch (error) {
    throw fileFailure(error, folder, 'create');
  }
}

function cut(value: unknown): unknown {
  return typeof value === 'string' && value.length > MAX_TEXT ? `${value.slice(0, MAX_TEXT)}…` : value;
}
