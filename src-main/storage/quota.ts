import { DEFAULT_QUOTA, type MemberStatus } from '@shared/contract/members';
import type { MemberSpace } from '@shared/contract/storage';

/** What else tells a member's quota. Bytes; negative when it is switched off. */
interface OtherSources {
  readonly settings: number | null;
  readonly metrics: number | null;
}

/** A member's quota from the best source. Its status has none before etcd 3.6. */
export function quotaFrom(
  { dbSizeQuota, dbSize }: Pick<MemberStatus, 'dbSizeQuota' | 'dbSize'>,
  { settings, metrics }: OtherSources,
): Pick<MemberSpace, 'quota' | 'quotaSource'> {
  const told = [
    ['status', dbSizeQuota],
    ['metrics', metrics],
    ['settings', settings],
  ] as const;
  for (const [quotaSource, quota] of told)
    if (quota) return quota < 0 ? { quota: null, quotaSource: 'off' } : { quota, quotaSource };
  return (dbSize ?? 0) > DEFAULT_QUOTA
    ? { quota: null, quotaSource: 'unknown' }
    : { quota: DEFAULT_QUOTA, quotaSource: 'assumed' };
}
