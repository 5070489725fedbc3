import { closeSync, readdirSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { openRegularSync } from '../../base/files/regular-file';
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
