import { type DecodedValue, MAX_DECODED, MAX_UNASKED } from '@shared/contract/values';
import { t } from '../i18n/text';
import { formatBytes } from '../words/format';

/** Says why a value is not decoded any further. */
export function stoppedText({ format, why }: NonNullable<DecodedValue['stopped']>): string {
  const cap = formatBytes(why === 'unasked' ? MAX_UNASKED : MAX_DECODED);
  return t(`values.stopped.${why}`, { format: t(`values.formats.${format}`), cap });
}
