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

/** The value that this window copied last, and its text on the clipboard. */
let lastCopy: { readonly text: string; readonly stored: Uint8Array | null } | null = null;

/**
 * Copies a value as text if it is text, otherwise as hex, and says which. `stored` is what it was decoded from, or null for an
 * edit that is not encoded yet.
 */
export function copyValue(value: Uint8Array, stored: Uint8Array | null = value): Promise<void> {
  const { text } = showValue(value, isText(value) ? 'text' : 'hex');
  lastCopy = { text, stored };
  return copyAnnounced(text, t(isText(value) ? 'keys.key.copied.value' : 'keys.key.copied.hex'));
}

/** The stored bytes that a pasted text stands for; null unless it is the value that this window copied last. */
export function copiedBytes(pasted: string): Uint8Array | null {
  // The clipboard of Windows ends each line with CRLF.
  const inLines = (text: string) => text.replaceAll('\r\n', '\n');
  return lastCopy && pasted !== '' && inLines(pasted) === inLines(lastCopy.text) ? lastCopy.stored : null;
}

/** Copies what a stored value decodes to. */
export async function copyDecoded(
  connection: ConnectionRef,
  key: Uint8Array,
  value: Uint8Array,
): Promise<void> {
  try {
    const asked = { connection, key, value, steps: [], further: true, anySize: true };
    await copyValue((await engine.values.decode(asked)).content ?? value, value);
  } catch (error) {
    announceFailure(error);
  }
}
