import { isDeepStrictEqual } from 'node:util';
import { withoutRemoved } from '@shared/contract/nodes';
import type { MemberStatus } from '@shared/contract/members';
import { flagsFor } from '@shared/etcd/flags';
import { compareMinors, minorOf, updateOf } from '@shared/etcd/versions';
import { dataRefusal } from '@shared/local/etcd-change';
import { Failure } from '../../base/failure';
import type { StoredVersions } from '../data/stored-versions';
import type { ClusterRecord } from '../record/record';

/**
 * The version that wrote the cluster's data: of the last etcd that served with it, or a newer one that the data itself
 * names, or the one that etcd took it down to; a minor version where only that is known. Null when there is no data.
 */
export function writtenBy({ etcd, dataVersion }: ClusterRecord, versions: StoredVersions): string | null {
  if (versions.kind === 'empty') return null;
  if (versions.kind === 'silent') return dataVersion ?? etcd.version;
  // With authentication on, members do not tell us of a downgrade.
  const isKnown = dataVersion !== undefined && versions.kind !== 'downgraded';
  if (isKnown && mayHaveWritten(dataVersion, versions.minor)) return dataVersion;
  return compareMinors(etcd.version, versions.minor) === 0 ? etcd.version : versions.minor;
}

/** A killed etcd may have had its version only in its log, but it moves data by one minor version at most. */
function mayHaveWritten(version: string, minor: string): boolean {
  const ahead = (minorOf(version)?.minor ?? 0) - (minorOf(minor)?.minor ?? 0);
  return compareMinors(version, minor) >= 0 && ahead <= 1;
}

/** The fields of the record once the data was read. An older copy in its place, such as a backup, has its own version. */
export function withData(
  { dataVersion, dataMinor }: ClusterRecord,
  versions: StoredVersions,
): Pick<ClusterRecord, 'dataVersion' | 'dataMinor'> {
  if (versions.kind !== 'minor') return { dataVersion, dataMinor };
  const isOlderCopy = dataMinor !== undefined && compareMinors(versions.minor, dataMinor) < 0;
  return { dataVersion: isOlderCopy ? versions.minor : dataVersion, dataMinor: versions.minor };
}

/**
 * The version to record for the data with which members serve: `statuses` has one for each that shows it. etcd 3.6 and
 * later moves its data up, or down after `etcdctl downgrade`, only after it began to serve, and each member at a time of
 * its own. So the newest counts. A lower one than was known counts only during a downgrade, once every node has it.
 */
export function servedVersion(
  { etcd, dataVersion, nodes }: ClusterRecord,
  statuses: readonly MemberStatus[],
): string | undefined {
  // A member with new data names no version at first.
  const storage = statuses
    .flatMap(({ storageVersion }) => (storageVersion ? [storageVersion] : []))
    .sort(compareMinors);
  const newest = storage.at(-1);
  if (newest === undefined) {
    // The nodes may still run what was at the etcd's path before, and the data stays with the oldest of them.
    const haveMoved = statuses.every(({ version }) => compareMinors(version, etcd.version) === 0);
    return haveMoved && compareMinors(etcd.version, '3.6') < 0 ? etcd.version : dataVersion;
  }
  if (compareMinors(newest, etcd.version) === 0) return etcd.version;
  // No other etcd is known to have had it: a new cluster has the lowest version for its first seconds.
  if (dataVersion === undefined) return undefined;
  const difference = compareMinors(newest, dataVersion);
  const wentDown =
    storage.length >= withoutRemoved(nodes).length && statuses.some(({ downgrade }) => downgrade?.enabled);
  if (difference === 0 || (difference < 0 && !wentDown)) return dataVersion;
  const found = minorOf(newest);
  return found ? `${found.major}.${found.minor}` : dataVersion;
}

/** Throws ETCD_DOWNGRADE or ETCD_STEPWISE when an etcd `version` must not have data that `written` wrote. */
export function refuseFor(written: string | null, version: string): void {
  const refusal = dataRefusal(written, version);
  if (refusal) throw new Failure(refusal.code, refusal.data);
}

/**
 * The fields of the record once another etcd is selected: its flags in the new version's words, and what it last ran
 * well with, for the way back. `written` is what `writtenBy` says.
 */
export function withEtcd(
  { etcd: own, tuning, before }: ClusterRecord,
  etcd: ClusterRecord['etcd'],
  written: string | null,
): Pick<ClusterRecord, 'etcd' | 'dataVersion' | 'tuning' | 'before'> {
  const dataVersion = written ?? undefined;
  if (before?.etcd.path === etcd.path && compareMinors(before.etcd.version, etcd.version) === 0) {
    return { etcd, dataVersion, tuning: { ...tuning, extraFlags: before.extraFlags }, before: undefined };
  }
  const ranWell = written !== null && updateOf(written, own.version).kind === 'free';
  // With authentication on, nobody saw the last change succeed; the data shows it.
  const canGoBack = before !== undefined && updateOf(written, before.etcd.version).kind !== 'older';
  const kept =
    (canGoBack ? before : undefined) ?? (ranWell ? { etcd: own, extraFlags: tuning.extraFlags } : undefined);
  const flags = flagsFor(
    originalFlags(kept?.extraFlags ?? [], tuning.extraFlags, own.version),
    etcd.version,
  ).flags;
  return { etcd, dataVersion, tuning: { ...tuning, extraFlags: [...flags] }, before: kept };
}

/** The flags from before a change to `version`, which may have dropped some; the present ones if the user has edited them since. */
function originalFlags(
  before: readonly string[],
  now: readonly string[],
  version: string,
): readonly string[] {
  return isDeepStrictEqual(flagsFor(before, version).flags, now) ? before : now;
}

/**
 * The fields of the record when another patch version is at the path of its etcd.
 * `written` is what `writtenBy` said until then.
 */
export function withOther(
  { etcd: own }: ClusterRecord,
  etcd: ClusterRecord['etcd'],
  written: string | null,
): Partial<ClusterRecord> {
  return etcd.version === own.version ? { etcd } : { etcd, dataVersion: written ?? undefined };
}
