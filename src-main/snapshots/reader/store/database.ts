import { createHash } from 'node:crypto';
import { fstatSync, type Stats, statSync } from 'node:fs';
import { Failure, isFailure } from '../../../base/failure';
import { fileFailure } from '../../../base/files/file-failure';
import { openRegularSync } from '../../../base/files/regular-file';
import { BoltDamaged, boltSize, hasBucket, readBolt, walkBolt } from '../../../etcd/backend/bolt';
import { hasChecksum, matchesChecksum } from '../../../etcd/backend/checksum';
import { storedMinor } from '../../../etcd/backend/stored-minor';
import { Fields } from '../../../etcd/fields';
import { Changes, numberAt } from './changes';
import { Store } from './store';

/** An open snapshot, or a member's own database. */
export interface Database {
  readonly store: Store;
  /** The same for files with the same history. Never 0. */
  readonly id: bigint;
  /** See `boltSize`. */
  readonly size: number;
  /** See `storedMinor`. */
  readonly version: string | null;
  readonly hasChecksum: boolean;
  /** The last Raft entry that it has. */
  readonly appliedIndex: bigint;
  /** In the order in which they would expire, as etcd's leader lists them. */
  readonly leases: ReadonlyMap<bigint, StoredLease>;
  /** Whether the file was written to since it was opened. */
  hasChanged(): boolean;
}

/** Seconds. */
interface StoredLease {
  readonly grantedTtl: bigint;
  /** What a restored cluster would start to count from. */
  readonly ttl: bigint;
}

/** The numbers of the fields of etcd's stored lease. */
const LEASE_FIELD = { ttl: 2, remainingTtl: 3 } as const;
/** The share of the progress that a checksum takes. */
const CHECKSUM_SHARE = 0.4;

/** Opens a file for the rest of the process's life. Throws SNAPSHOT_UNUSABLE, SNAPSHOT_CHANGED, and as `fileFailure` says. */
export async function openDatabase(file: string, onProgress: (fraction: number) => void): Promise<Database> {
  try {
    const descriptor = openRegularSync(file, 'read');
    const opened = fstatSync(descriptor);
    const contents = await read(file, descriptor, onProgress).finally(() => {
      // A file that is being written can look damaged, or whole.
      if (!isSame(opened, statSync(file))) throw new Failure('SNAPSHOT_CHANGED', { path: file });
    });
    return { ...contents, hasChanged: () => !isSame(opened, fstatSync(descriptor)) };
  } catch (error) {
    const failure = fileFailure(error, file, 'read');
    throw isFailure(failure) ? failure : new Failure('SNAPSHOT_UNUSABLE', { path: file, reason: null });
  }
}

function isSame(one: Stats, other: Stats): boolean {
  return one.ino === other.ino && one.size === other.size && one.mtimeMs === other.mtimeMs;
}

async function read(file: string, descriptor: number, onProgress: (fraction: number) => void) {
  const size = boltSize(file);
  // Other programs use bbolt, too.
  if (!['key', 'meta'].every((bucket) => hasBucket(descriptor, bucket))) throw new BoltDamaged();
  const isSummed = hasChecksum(fstatSync(descriptor).size);
  const share = isSummed ? CHECKSUM_SHARE : 0;
  if (!(await matchesChecksum(file, undefined, (done) => onProgress(done * share)))) throw new BoltDamaged();
  const changes = new Changes(descriptor, (bytes) =>
    onProgress(share + (1 - share) * Math.min(bytes / size, 1)),
  );
  // etcd finishes a scheduled compaction when it starts. A restore that raises the revision schedules one.
  const compactions = ['finishedCompactRev', 'scheduledCompactRev'].flatMap(
    (key) => readBolt(file, 'meta', key) ?? [],
  );
  const store = new Store(changes, Math.max(0, ...compactions.map((revision) => numberAt(revision, 0))));
  const appliedIndex = readBolt(file, 'meta', 'consistent_index')?.readBigUInt64BE(0) ?? 0n;
  return {
    store,
    id: idOf(store, appliedIndex),
    size,
    version: storedMinor(file),
    hasChecksum: isSummed,
    appliedIndex,
    leases: leasesIn(descriptor),
  };
}

function idOf({ revision, compacted, changes }: Store, appliedIndex: bigint): bigint {
  const hash = createHash('sha256').update([revision, compacted, changes.length, appliedIndex].join());
  const last = changes.length - 1;
  if (last >= 0) hash.update(changes.key(last)).update(changes.value(last));
  return hash.digest().readBigUInt64BE(0) | 1n;
}

function leasesIn(descriptor: number): Map<bigint, StoredLease> {
  const leases = new Map<bigint, StoredLease>();
  walkBolt(descriptor, 'lease', (id, lease) => {
    let [grantedTtl, remaining] = [0n, 0n];
    for (const fields = new Fields(lease, 0, lease.length); fields.next();) {
      if (fields.no === LEASE_FIELD.ttl) grantedTtl = fields.int64;
      else if (fields.no === LEASE_FIELD.remainingTtl) remaining = fields.int64;
    }
    leases.set(id.readBigInt64BE(0), { grantedTtl, ttl: remaining > 0n ? remaining : grantedTtl });
  });
  return new Map([...leases].sort(([, one], [, other]) => Number(one.ttl - other.ttl)));
}
