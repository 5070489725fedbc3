import { t } from '../i18n/text';
import { formatNumber, formatBytes } from '../words/format';

/** A count of a member, or the word “unknown”. */
export function figureText(count: string | null): string {
  return count === null ? t('members.figure.unknown') : formatNumber(count);
}

/** The same for a size in bytes. */
export function bytesText(bytes: number | null): string {
  return bytes === null ? t('members.figure.unknown') : formatBytes(bytes);
}
