import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { compareMinors } from '@shared/etcd/versions';
import { boltEntries, boltSize, lastBoltKey, readBolt } from '../../etcd/backend/bolt';
import { storedMinor } from '../../etcd/backend/stored-minor';

/** The etcd version that wrote a cluster's data, as stored in its data folders. */
export type StoredVersions =
  /** No node has any data. */
  | { readonly kind: 'empty' }
  /** The newest minor version, such as `3.5`, that a node's data needs. */
  | { readonly kind: 'minor'; readonly minor: string }
  /** As `minor`, and `etcdctl downgrade` took the data down to that version. */
  | { readonly kind: 'downgraded'; readonly minor: string }
  /** The data is too young to say, or cannot be read. */
  | { readonly kind: 'silent' };

/**
 * Reads the cluster version and the storage version (since 3.6) that etcd keeps in its data. What a killed etcd had
 * only in its log is not in there yet. No process may have the folders open.
 */
export function storedVersions(folders: readonly string[]): StoredVersions {
  const files = folders.map(databaseOf).filter((file) => existsSync(file));
  if (files.length === 0) return { kind: 'empty' };
  const minors = files.flatMap((file) => minorIn(file) ?? []);
  const [newest] = minors.sort((a, b) => compareMinors(b, a));
  if (newest === undefined) return { kind: 'silent' };
  return { kind: files.some((file) => goesDownTo(newest, file)) ? 'downgraded' : 'minor', minor: newest };
}

/** Whether a downgrade to that minor version is enabled in a database. */
export function goesDownTo(minor: string, file: string): boolean {
  try {
    const text = readBolt(file, 'cluster', 'downgrade')?.toString() ?? '{}';
    const { enabled, 'target-version': target } = JSON.parse(text) as Readonly<Record<string, unknown>>;
    return enabled === true && target === `${minor}.0`;
  } catch {
    return false;
  }
}

/** The file of the backend in a data folder. */
export function databaseOf(dataFolder: string): string {
  return join(dataFolder, 'member', 'snap', 'db');
}

/** The newest minor version of etcd that a database needs; null when it does not say. Nobody may write to it meanwhile. */
export function minorIn(file: string): string | null {
  try {
    return storedMinor(file);
  } catch {
    // A damaged file says nothing; etcd says what is wrong with it when it starts.
    return null;
  }
}

/** The last Raft entry that a database has saved; null when it does not say, or cannot be read. */
export function appliedIndexIn(file: string): bigint | null {
  try {
    return readBolt(file, 'meta', 'consistent_index')?.readBigUInt64BE(0) ?? null;
  } catch {
    return null;
  }
}

/** The last revision that a database has saved; null when it cannot be read. */
export function revisionIn(file: string): bigint | null {
  try {
    const last = lastBoltKey(file, 'key')?.readBigUInt64BE(0) ?? 1n;
    // A compaction may have removed the last entries.
    const compacted = readBolt(file, 'meta', 'scheduledCompactRev')?.readBigUInt64BE(0) ?? 1n;
    return last > compacted ? last : compacted;
  } catch {
    return null;
  }
}

/** See `boltSize`; null when the database cannot be read. */
export function sizeOf(file: string): number | null {
  try {
    return boltSize(file);
  } catch {
    return null;
  }
}

/** Whether a database has authentication on; false when it cannot be read. Nobody may write to it meanwhile. */
export function hasAuthIn(file: string): boolean {
  try {
    return readBolt(file, 'auth', 'authEnabled')?.toString('hex') === '01';
  } catch {
    return false;
  }
}

/**
 * Whether a database lists several members, but does not say that their addition was applied: etcd 3.4 saves that only with its
 * first write. False when it cannot be read. Nobody may write to it meanwhile.
 */
export function hasUnsavedMembers(file: string): boolean {
  try {
    const members = [...boltEntries(file, 'members')].length;
    return members > 1 && (readBolt(file, 'meta', 'consistent_index')?.readBigUInt64BE(0) ?? 0n) < members;
  } catch {
    return false;
  }
}
