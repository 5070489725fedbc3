import { t } from '../i18n/text';
import { copyAnnounced } from '../words/announce';
import { copiedKey } from './key-text';
import { isText, showValue } from './value-mode';

/** Copies a key itself if it is text, otherwise in notation, and says which. */
export function copyWholeKey(key: Uint8Array): Promise<void> {
  const { text, as } = copiedKey(key);
  return copyAnnounced(text, t(`keys.key.copied.${as}`));
}

/** Copies a value as text if it is text, otherwise as hex, and says which. */
export function copyValue(value: Uint8Array): Promise<void> {
  return isText(value)
    ? copyAnnounced(showValue(value, 'text').text, t('keys.key.copied.value'))
    : copyAnnounced(showValue(value, 'hex').text, t('keys.key.copied.hex'));
}
