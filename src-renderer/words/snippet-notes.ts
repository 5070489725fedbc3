import type { SnippetNote } from '@shared/contract/snippets';
import { formatList } from '../i18n/list';
import { t } from '../i18n/text';

/** What a note of "Connect" or "Export as…" says. Its command, if it has one, is shown after it. */
export function snippetNoteText(note: SnippetNote): string {
  if (note.kind === 'proxy') return t('snippets.note.proxy', { address: note.address });
  if (note.kind === 'preset') return t('snippets.note.preset', { files: formatList(note.files) });
  return t(`snippets.note.${note.kind}`);
}
