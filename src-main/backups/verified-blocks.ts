import { createHash } from 'node:crypto';
import type { SnapshotPiece } from '../etcd/calls/snapshot';

/** The length of the SHA-256 that ends a snapshot. */
export const HASH_BYTES = 32;
/** etcd sends 32 kB at a time, and each write to a file is a trip to another thread. Bytes. */
const BLOCK_BYTES = 2 ** 20;

export interface BlockListener {
  /** The size of the whole file, before its first block. */
  sized(bytes: number): Promise<void>;
  received(bytes: number): void;
  /** The hash in hex, or null when the snapshot is incomplete or damaged. Comes before the last block. */
  ended(sha256: string | null): void;
}

/** Groups the pieces of a snapshot into blocks for its file, and checks them against the hash at its end. */
export async function* verifiedBlocks(
  pieces: AsyncIterable<SnapshotPiece>,
  listener: BlockListener,
): AsyncGenerator<readonly Uint8Array[], void, undefined> {
  const hash = createHash('sha256');
  const tail: Uint8Array[] = [];
  const pending: Uint8Array[] = [];
  let [size, received, passed] = [0, 0, 0];
  for await (const { blob, remainingBytes } of pieces) {
    if (size === 0) {
      size = blob.length + remainingBytes;
      await listener.sized(size + HASH_BYTES);
    }
    const data = blob.subarray(0, Math.max(0, size - received));
    hash.update(data);
    if (data.length < blob.length) tail.push(blob.subarray(data.length));
    pending.push(blob);
    received += blob.length;
    listener.received(received);
    if (received - passed < BLOCK_BYTES) continue;
    passed = received;
    yield pending.splice(0);
  }
  const sha256 = hash.digest();
  listener.ended(sha256.equals(Buffer.concat(tail)) ? sha256.toString('hex') : null);
  yield pending;
}
