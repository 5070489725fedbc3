import { closeSync } from 'node:fs';
import { PRIVATE_FILE } from './modes';
import { openRegularSync } from './regular-file';

/** Opens a file as `openRegularSync` does, and closes it after `work`. A new file is private. */
export function withFile<T>(
  file: string,
  use: Parameters<typeof openRegularSync>[1],
  work: (descriptor: number) => T,
): T {
  const descriptor = openRegularSync(file, use, PRIVATE_FILE);
  try {
    return work(descriptor);
  } finally {
    closeSync(descriptor);
  }
}
