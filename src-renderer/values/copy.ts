import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { t } from '../i18n/text';
import { engine } from '../rpc/engine';
import { announceFailure, copyAnnounced } from '../words/announce';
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

/** Copies what a stored value decodes to. That is what the editor of its key shows, so it can be pasted there. */
export async function copyDecoded(
  connection: ConnectionRef,
  key: Uint8Array,
  value: Uint8Array,
): Promise<void> {
  try {
    const asked = { connection, key, value, steps: [], further: true, anySize: true };
    await copyValue((await engine.values.decode(asked)).content ?? value);
  } catch (error) {
    announceFailure(error);
  }
}
