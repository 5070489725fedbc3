import { toText } from '@shared/bytes';
import type { Evidence } from '@shared/contract/doctor';
import { raisedAlarms } from '@shared/contract/members';
import type { MemberSpace } from '@shared/contract/storage';
import { LIMITS } from '@shared/etcd/limits';
import { truncated } from '../../base/bytes/truncate';
import type { Facts } from '../facts/facts';
import { answered, type Check, eachStatus, levelAt, seen } from './check';

/** The gain from which etcd's mixin advises a defragmentation, if it is also over half of the file. Bytes. */
const WORTH_FREEING = 100 * 2 ** 20;
/** With a smaller share of the file free, a defragmentation alone would not help for long. */
const MUCH_FREE = 0.25;
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** As in etcd's mixin. */
const FULL_SOON_MS = 4 * HOUR_MS;
/** A cluster with fewer revisions has had no reason to compact. */
const MANY_REVISIONS = 10_000;
/** How many of the largest and of the busiest prefixes are named. */
const PREFIXES = 3;

function eachSpace(
  facts: Facts,
  judge: (space: MemberSpace, member: string) => Evidence | readonly Evidence[],
) {
  return eachStatus(facts, (status, member) => {
    const space = facts.spaces.find(({ memberId }) => memberId === status.memberId);
    return space ? judge(space, member.name) : seen('unknown', 'untold');
  });
}

export const quota: Check = (facts) =>
  eachSpace(facts, ({ size: bytes, inUse, quota: totalBytes, quotaSource }, member) => {
    if (quotaSource === 'off') return seen('ok', 'noQuota', { member, bytes });
    if (totalBytes === null) return seen('unknown', 'quotaUnknown', { member, bytes });
    const share = bytes / totalBytes;
    const level = levelAt(share, LIMITS.quota.warning, LIMITS.quota.critical);
    const freeBytes = bytes - inUse;
    const needsDefragmenting =
      level !== 'ok' && freeBytes / bytes >= MUCH_FREE && inUse / totalBytes < LIMITS.quota.warning;
    const figures = { member, bytes, totalBytes, share, ...(needsDefragmenting && { freeBytes }) };
    // The real quota may be smaller than etcd's default.
    if (quotaSource === 'assumed')
      return seen(level === 'ok' ? 'unknown' : 'warning', 'assumedQuota', figures);
    return seen(level, 'quota', figures);
  });

export const freeSpace: Check = (facts) =>
  eachSpace(facts, ({ size, inUse, quota: limit }, member) => {
    const bytes = Math.max(0, size - inUse);
    const isTight = limit !== null && size / limit >= LIMITS.quota.warning;
    const isWorthIt = bytes > size / 2 && (bytes > WORTH_FREEING || isTight);
    return seen(isWorthIt ? 'warning' : 'ok', 'free', { member, bytes, totalBytes: size });
  });

export const growth: Check = (facts) => {
  const { spaces, members } = facts;
  const isFull =
    raisedAlarms(members.flatMap(({ status }) => status ?? [])).some(({ kind }) => kind === 'nospace') ||
    spaces.some(({ size, quota: limit }) => limit !== null && size >= limit);
  if (isFull) return 'full';
  if (spaces.length > 0 && spaces.every((space) => space.growth === null)) return 'tooShort';
  return eachSpace(facts, ({ growth: trend }, member) => {
    if (!trend) return [];
    const { fullInMs: ms, overMs: spanMs } = trend;
    const figures = { member, spanMs, bytes: Math.max(0, Math.round(trend.bytesPerHour)) };
    if (ms === null) return seen('ok', 'notGrowing', figures);
    if (ms >= 2 * DAY_MS) return seen('ok', 'fullInDays', { ...figures, count: Math.floor(ms / DAY_MS) });
    return seen(ms < FULL_SOON_MS ? 'warning' : 'ok', 'fullIn', { ...figures, ms });
  });
};

export const compaction: Check = ({ revisions }) =>
  answered(revisions, ({ oldest, newest }) => {
    const count = Number(newest - oldest) + 1;
    return [
      oldest > 1n
        ? seen('ok', 'compacted', { count })
        : seen(levelAt(count, MANY_REVISIONS), 'neverCompacted', { count }),
    ];
  });

/** A prefix is a warning when it takes half of the quota by itself. */
export const prefixes: Check = ({ usage, spaces }) => {
  if (!usage) return 'noScan';
  const quotas = spaces.flatMap((space) => space.quota ?? []);
  const half = Math.min(...quotas) / 2;
  const [date, nameOf] = [usage.at, (path: Uint8Array) => truncated(toText(path))];
  const found = [
    ...usage.largest.slice(0, PREFIXES).map(({ path, keys: count, liveBytes, historyBytes }) => {
      const totalBytes = liveBytes + historyBytes;
      const figures = { name: nameOf(path), count, bytes: historyBytes, totalBytes, date };
      return seen(levelAt(totalBytes, half), 'largest', figures);
    }),
    ...usage.busiest
      .slice(0, PREFIXES)
      .map(({ path, writes: count }) => seen('ok', 'busiest', { name: nameOf(path), count })),
  ];
  return found.length > 0 ? found : [seen('ok', 'noKeys', { date })];
};
