import { t } from '../i18n/text';
import { showToast, type Toast } from '../ui/overlays/toast';
import { openReview } from './review';

/** Says that a write is done, with a button to undo it. `change` is its ID in the journal, or null if it cannot be undone. */
export function announceChange(change: string | null, words: Pick<Toast, 'title' | 'text'>): void {
  const action =
    change === null ? undefined : { label: t('changes.undo.now'), run: () => reviewUndo(change) };
  showToast({ tone: 'ok', ...words, action });
}

/** Shows what an undo would bring back, and which keys have changed since. */
export function reviewUndo(change: string): void {
  openReview({ title: t('changes.undo.title'), request: { kind: 'undo', change, collisions: 'stop' } });
}
