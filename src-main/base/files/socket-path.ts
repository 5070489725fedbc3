import { closeSync, constants, mkdtempSync, openSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';

/** macOS takes no longer path for a socket, Linux four bytes more. */
export const MAX_SOCKET_PATH_BYTES = 103;

/**
 * Calls `use` with a path that leads to the socket at `path`, and is short enough for `connect` and `listen`. That path
 * is valid only during the call, which is enough, because Node resolves it before these two return. Throws Node's error
 * when the folder of a long path cannot be opened.
 */
export function withShortPath<T>(path: string, use: (short: string) => T, platform = process.platform): T {
  if (platform === 'win32' || Buffer.byteLength(path) <= MAX_SOCKET_PATH_BYTES) return use(path);
  if (platform === 'linux') {
    const folder = openSync(dirname(path), constants.O_DIRECTORY);
    try {
      return use(`/proc/self/fd/${folder}/${basename(path)}`);
    } finally {
      closeSync(folder);
    }
  }
  const links = mkdtempSync(join(tmpdir(), 'q'));
  try {
    symlinkSync(dirname(path), join(links, 'f'));
    return use(join(links, 'f', basename(path)));
  } finally {
    rmSync(links, { recursive: true });
  }
}
