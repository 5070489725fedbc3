import { createHash } from 'node:crypto';
import { openRegular } from '../../base/files/regular-file';

/** A database has whole pages; `snapshot save` appends its SHA-256 to them. Bytes. */
const [SECTOR, CHECKSUM] = [512, 32];
const PART_BYTES = 2 ** 20;

/** Whether a file of this many bytes ends with a checksum. A copy of a member's database does not. */
export function hasChecksum(size: number): boolean {
  return size % SECTOR === CHECKSUM;
}

/**
 * Whether a snapshot matches its checksum, or has whole pages and no checksum. `onProgress` gets how much is read, from 0
 * to 1. Throws the system's error, and the reason of `signal`.
 */
export async function matchesChecksum(
  file: string,
  signal?: AbortSignal,
  onProgress?: (fraction: number) => void,
): Promise<boolean> {
  const handle = await openRegular(file, 'read');
  try {
    const { size } = await handle.stat();
    // Any other size means that bytes were cut off or added.
    if (!hasChecksum(size)) return size % SECTOR === 0;
    const end = size - CHECKSUM;
    const part = Buffer.allocUnsafe(PART_BYTES);
    const computed = createHash('sha256');
    for (let at = 0; at < end;) {
      signal?.throwIfAborted();
      const { bytesRead } = await handle.read(part, 0, Math.min(PART_BYTES, end - at), at);
      if (bytesRead === 0) return false;
      computed.update(part.subarray(0, bytesRead));
      at += bytesRead;
      onProgress?.(at / end);
    }
    const { buffer } = await handle.read(Buffer.alloc(CHECKSUM), 0, CHECKSUM, end);
    return computed.digest().equals(buffer);
  } finally {
    await handle.close();
  }
}
