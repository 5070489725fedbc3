import { closeSync, readdirSync, readSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { openRegular, openRegularSync } from '../../base/files/regular-file';
import { Fields } from '../../etcd/fields';

/** Each file of the write-ahead log begins with two short records: a checksum, and who the member is. Bytes. */
const BEGINNING = 256;
/** The length of a record stands before it; its highest byte tells how the record is padded to eight bytes. */
const LENGTH = 8;

/** etcd makes the first file with a third record, for the snapshot that the log begins at. */
const FIRST_RECORDS = 3;
const FIRST_FILE = '0000000000000000-0000000000000000.wal';

/**
 * Whether a write-ahead log is as etcd makes it, before its first entry or vote. With such a log etcd restarts as a member that
 * knows no others, and waits for ever. False when it cannot be read.
 */
export function isBlank(log: string): boolean {
  try {
    if (readdirSync(log).some((name) => name.endsWith('.wal') && name !== FIRST_FILE)) return false;
    const bytes = beginningOf(join(log, FIRST_FILE));
    const isEnd = (at: number) => recordAt(bytes, at).end === at + LENGTH;
    let at = 0;
    for (let record = 0; record < FIRST_RECORDS; record++) {
      if (isEnd(at)) return false;
      at = recordAt(bytes, at).next;
    }
    return isEnd(at);
  } catch {
    return false;
  }
}

/** The fields of a log's metadata. */
const ID_FIELDS = { member: 1, cluster: 2 } as const;

/** The ID of the member or the cluster that a log belongs to, in hex. See etcd's `server/storage/wal` for the format. */
export function idIn(log: string, of: keyof typeof ID_FIELDS): string | null {
  const name = readdirSync(log).find((each) => each.endsWith('.wal'));
  if (name === undefined) return null;
  const bytes = beginningOf(join(log, name));
  const second = recordAt(bytes, 0).next;
  const record = new Fields(bytes, second + LENGTH, recordAt(bytes, second).end);
  while (record.next()) {
    if (record.no !== 3) continue;
    const metadata = record.inside();
    while (metadata.next())
      if (metadata.no === ID_FIELDS[of]) return BigInt.asUintN(64, metadata.int64).toString(16);
  }
  return null;
}

/** The type of a record that holds Raft's hard state, and the field of its commit index. */
const [STATE, COMMIT] = [3, 3];
/** A log is read in pieces of this size. Bytes. */
const PIECE = 2 ** 18;

/**
 * The last entry that a log says is committed; null when it does not say. Reads its newest file, which begins with the state so
 * far, up to the first record that cannot be read. Checksums are not checked.
 */
export async function commitIn(log: string): Promise<bigint | null> {
  let commit: bigint | null = null;
  try {
    const names = (await readdir(log)).filter((name) => name.endsWith('.wal')).sort();
    await eachRecord(
      join(log, names.at(-1) ?? FIRST_FILE),
      (record) => (commit = commitOf(record) ?? commit),
    );
  } catch {
    // etcd says what is wrong with a damaged log when it starts.
  }
  return commit;
}

/** Skips records that are longer than a piece. */
async function eachRecord(file: string, take: (record: Fields) => void): Promise<void> {
  const [handle, piece] = [await openRegular(file, 'read'), Buffer.alloc(PIECE)];
  try {
    for (let position = 0; ;) {
      const bytes = piece.subarray(0, (await handle.read(piece, 0, PIECE, position)).bytesRead);
      let at = 0;
      while (at + LENGTH <= bytes.length) {
        const { end, next } = recordAt(bytes, at);
        if (end === at + LENGTH) return;
        if (end <= bytes.length) take(new Fields(bytes, at + LENGTH, end));
        else if (at > 0) break;
        at = next;
      }
      if (at === 0) return;
      position += at;
    }
  } finally {
    await handle.close();
  }
}

/** A record has its type in field 1, and its data in field 3. */
function commitOf(record: Fields): bigint | null {
  while (record.next()) {
    if (record.no === 1 && record.value !== STATE) return null;
    if (record.no !== 3) continue;
    const state = record.inside();
    while (state.next()) if (state.no === COMMIT) return state.int64;
  }
  return null;
}

function recordAt(bytes: Buffer, at: number): { readonly end: number; readonly next: number } {
  const end = at + LENGTH + bytes.readUIntLE(at, 6);
  const isPadded = (bytes.readUInt8(at + LENGTH - 1) & 0x80) !== 0;
  return { end, next: isPadded ? end + (bytes.readUInt8(at + LENGTH - 1) & 0x7) : end };
}

function beginningOf(file: string): Buffer {
  const descriptor = openRegularSync(file, 'read');
  try {
    const bytes = Buffer.alloc(BEGINNING);
    return bytes.subarray(0, readSync(descriptor, bytes, 0, BEGINNING, 0));
  } finally {
    closeSync(descriptor);
  }
}
