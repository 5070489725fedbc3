import { t } from '../../../i18n/text';
import { showToast } from '../../../ui/overlays/toast';
import { copyValue, copyWholeKey } from '../../../values/copy';
import { copiedKey } from '../../../values/key-text';
import { copyAnnounced } from '../../../words/announce';
import { contentOf, type Draft } from '../drafts/drafts';
import { tooLong } from '../view/paths';

/** Copies a row's key, unless the row has only its beginning. */
export async function copyKey(key: Uint8Array): Promise<void> {
  const disabledReason = tooLong(key);
  if (disabledReason) showToast({ tone: 'warn', ...disabledReason });
  else await copyWholeKey(key);
}

/** Copies a folder's prefix itself if it is text, otherwise in notation, and says which. */
export function copyPrefix(prefix: Uint8Array): Promise<void> {
  const { text, as } = copiedKey(prefix);
  return copyAnnounced(text, t(as === 'key' ? 'keys.folder.copied' : 'keys.folder.copiedNotation'));
}

/** Copies the value that an unsaved edit stands for; what was typed while that is invalid. */
export function copyDraft(draft: Draft): Promise<void> {
  const content = contentOf(draft);
  if (!content) return copyAnnounced(draft.text, t('keys.key.copied.value'));
  return copyValue(content, draft.decoded ? null : content);
}
