import { createHash } from 'node:crypto';
import { stat } from 'node:fs/promises';
import { Failure, isFailure } from '../../base/failure';
import { fileFailure } from '../../base/files/file-failure';
import { freeBytes } from '../../base/files/free-space';
import { EventLoopYielder } from '../../base/scheduling/slices';
import { Fields } from '../../etcd/fields';
import {
  allBoltEntries,
  BoltDamaged,
  boltEntries,
  boltSize,
  hasMoreEntries,
  readBolt,
} from '../../etcd/backend/bolt';
import { hasChecksum, matchesChecksum } from '../../etcd/backend/checksum';
import { hasAuthIn, minorIn } from '../data/stored-versions';

export interface SnapshotContents {
  /** The last one that it knows. */
  readonly revision: bigint;
  /** How many keys there are at that revision; null when there were too many to count. */
  readonly keys: number | null;
  /** See `boltSize`. */
  readonly size: number;
  /** The newest minor version of etcd that its data needs, such as `3.5`; null when it is too young to say. */
  readonly minor: string | null;
  /** Whether the file ends with a checksum. */
  readonly hasChecksum: boolean;
  /** Whether authentication is on. */
  readonly hasAuth: boolean;
  /** Whether an alarm is raised. A restore keeps it. */
  readonly hasAlarm: boolean;
}

/** The key of an entry is its revision, in so many bytes; that of a deletion has a `t` behind it. */
const REVISION_BYTES = 17;
/** A longer key is remembered by its hash. Bytes. */
const KEPT_WHOLE = 128;
/** Counting takes up to 200 bytes of memory a key, and a Set cannot hold more than 2^24. */
const MAX_COUNTED = 1_000_000;

/**
 * Reads what etcd's database holds. Takes as long as reading the file. Nobody may write to the file meanwhile.
 * Throws SNAPSHOT_UNUSABLE, and the reason of `signal`.
 */
export function contentsOf(
  file: string,
  signal?: AbortSignal,
  maxCounted = MAX_COUNTED,
): Promise<SnapshotContents> {
  return orUnusable(file, () => read(file, maxCounted, signal), signal);
}

/**
 * Throws SNAPSHOT_NEEDS_ROOM unless the disk of `folder` has room for a database in each of so many nodes, and for one more on
 * its way there. Throws SNAPSHOT_UNUSABLE for a file that is no database.
 */
export async function refuseWithoutRoom(file: string, folder: string, nodes: number): Promise<void> {
  const size = await orUnusable(file, async () => Math.max((await stat(file)).size, boltSize(file)));
  const [needed, free] = [(nodes + 1) * size, await freeBytes(folder)];
  if (needed <= free) return;
  const [neededMiB, freeMiB] = [Math.ceil(needed / 2 ** 20), Math.floor(free / 2 ** 20)];
  throw new Failure('SNAPSHOT_NEEDS_ROOM', { path: file, folder, neededMiB, freeMiB });
}

/**
 * Throws SNAPSHOT_UNUSABLE unless a database matches its checksum and its pages form a tree. etcd and its tools trust the pages:
 * where they lead in a circle, etcdutl takes 1 GB more every few seconds. Takes as long as reading the file twice.
 */
export async function refuseDamaged(file: string, signal?: AbortSignal): Promise<void> {
  await orUnusable(file, () => walk(file, signal), signal);
  if (!(await orUnusable(file, () => matchesChecksum(file, signal), signal)))
    throw new Failure('SNAPSHOT_UNUSABLE', { path: file, reason: null });
}

async function walk(file: string, signal?: AbortSignal): Promise<void> {
  const yielder = new EventLoopYielder();
  const entries = allBoltEntries(file);
  try {
    while (!entries.next().done) if (yielder.isDue) await yielder.yieldNow(signal);
  } finally {
    entries.return(undefined);
  }
  for (const [key, member] of boltEntries(file, 'members')) {
    if (yielder.isDue) await yielder.yieldNow(signal);
    if (idOf(member) !== key.toString('latin1')) throw new BoltDamaged();
  }
}

/** The ID of a member in hex, read as text because it has 64 bits. etcd cannot delete a member whose key differs, and would dial it. */
function idOf(member: Buffer): string | null {
  const id = /^\{"id":(\d{1,20}),/.exec(member.toString())?.[1];
  return id === undefined ? null : BigInt(id).toString(16);
}

async function orUnusable<T>(file: string, read: () => Promise<T>, signal?: AbortSignal): Promise<T> {
  try {
    return await read();
  } catch (error) {
    signal?.throwIfAborted();
    const failure = fileFailure(error, file, 'read');
    if (isFailure(failure)) throw failure;
    throw new Failure('SNAPSHOT_UNUSABLE', { path: file, reason: null }, { cause: error });
  }
}

async function read(file: string, maxCounted: number, signal?: AbortSignal): Promise<SnapshotContents> {
  const yielder = new EventLoopYielder();
  let keys: Set<string> | null = new Set();
  // A compaction may have removed the last entries.
  let revision = readBolt(file, 'meta', 'finishedCompactRev')?.readBigUInt64BE(0) ?? 1n;
  for (const [at, entry] of boltEntries(file, 'key')) {
    if (yielder.isDue) await yielder.yieldNow(signal);
    const own = at.readBigUInt64BE(0);
    if (own > revision) revision = own;
    const key = keyIn(entry);
    // A restore that raised the revision left an entry without a key there.
    if (key === null) continue;
    if (at.length === REVISION_BYTES) keys?.add(key);
    else if (at.toString('latin1', REVISION_BYTES) === 't') keys?.delete(key);
    else throw new BoltDamaged();
    if (keys && keys.size > maxCounted) keys = null;
  }
  const hasAlarm = hasMoreEntries(file, 'alarm', 0);
  return {
    revision,
    keys: keys?.size ?? null,
    size: boltSize(file),
    minor: minorIn(file),
    hasChecksum: hasChecksum((await stat(file)).size),
    hasAuth: hasAuthIn(file),
    hasAlarm,
  };
}

/** When a field is repeated, etcd uses the last one. */
function keyIn(entry: Buffer): string | null {
  const fields = new Fields(entry, 0, entry.length);
  let key: Buffer | null = null;
  while (fields.next()) {
    // Go cuts a field's number to 32 bits.
    if (fields.no % 2 ** 32 === 1) key = entry.subarray(fields.start, fields.end);
  }
  if (key && key.length > KEPT_WHOLE) key = createHash('sha256').update(key).digest();
  return key && key.toString('latin1');
}
