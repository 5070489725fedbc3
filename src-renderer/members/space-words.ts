import type { MemberSpace } from '@shared/contract/storage';
import { t } from '../i18n/text';
import { formatBytes } from '../words/format';

/** A database's size out of its quota, such as `6.9 MiB of 8 MiB`. */
export function sizeText({ size, quota, quotaSource }: MemberSpace): string {
  if (quota === null) return formatBytes(size);
  const named = { size: formatBytes(size), quota: formatBytes(quota) };
  return t(quotaSource === 'assumed' ? 'storage.sizeOfAssumed' : 'storage.sizeOf', named);
}

/** The share of its quota that it takes, such as `86 % full`; empty without a quota. Rounded down, as the colour changes at 80 %. */
export function shareText({ size, quota }: MemberSpace): string {
  return quota === null ? '' : t('storage.share', { percent: Math.floor((100 * size) / quota) });
}
