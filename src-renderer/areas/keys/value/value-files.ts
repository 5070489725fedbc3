import { toText } from '@shared/bytes';
import { MAX_VALUE } from '@shared/contract/values';
import { t } from '../../../i18n/text';
import { chooseFile, download } from '../../../ui/files';
import { showToast } from '../../../ui/overlays/toast';
import { formatBytes } from '../../../words/format';

/** The bytes of a file that the user chooses; null when they cancel, or were told why it cannot be a value. */
export async function loadValue(): Promise<Uint8Array | null> {
  const file = await chooseFile();
  if (!file) return null;
  const isTooLarge = file.size > MAX_VALUE;
  const bytes = isTooLarge ? null : await file.arrayBuffer().catch(() => null);
  if (bytes) return new Uint8Array(bytes);
  showToast({
    tone: 'warn',
    title: t('values.file.refused', { name: file.name }),
    text: isTooLarge
      ? t('values.file.tooLarge', { cap: formatBytes(MAX_VALUE) })
      : t('values.file.unreadable'),
  });
  return null;
}

/** Saves bytes in a file that is named after the end of their key. */
export function saveValue(key: Uint8Array, bytes: Uint8Array, extension = ''): void {
  const name = toText(key)
    .match(/[\p{L}\p{N}._-]{1,100}/gu)
    ?.at(-1);
  download(`${name ?? 'value'}${extension}`, bytes);
}
