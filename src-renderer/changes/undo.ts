import type { JobOf } from '@shared/contract/jobs';
import { connectionName } from '../connection/connection-name';
import { failureSentence } from '../i18n/failure-text';
import { t } from '../i18n/text';
import { whereText } from '../jobs/change-words';
import { useJobs } from '../jobs/jobs';
import { titleOf, troubleOf } from '../jobs/words';
import { engine } from '../rpc/engine';
import { failureOf } from '../rpc/failure';
import { showToast, type Toast } from '../ui/overlays/toast';
import { announceFailure } from '../words/announce';
import { useJournal } from './journal';
import { reviewUndo } from './review';

/** An undo of more keys takes a while, so it goes through the review, which shows progress. */
const MAX_UNREVIEWED = 1000;

/** Says that a write is done, with a button to undo it. `change` is its ID in the journal, or null if it cannot be undone. */
export function announceChange(change: string | null, words: Pick<Toast, 'title' | 'text'>): void {
  const action =
    change === null ? undefined : { label: t('changes.undo.now'), run: () => void undoNow(change) };
  showToast({ tone: 'ok', ...words, action });
}

/** Whether a job has written every key that it was given. */
export function isComplete({ status }: JobOf<'applyChange'>): boolean {
  return status.state === 'done' && status.result.count === 0;
}

/** Says how a job ended, and offers Undo, or the list in which it can go on. */
export function announceEnd(job: JobOf<'applyChange'>): void {
  const { about, status, connection } = job;
  const title = titleOf(job);
  const where = connection ? whereText(about, connectionName(connection)) : undefined;
  const journal = useJournal();
  if (isComplete(job)) {
    const isKept = (journal.find(about.change)?.undo ?? 'possible') === 'possible';
    announceChange(isKept && about.action !== 'undo' ? about.change : null, { title, text: where });
    return;
  }
  showToast({
    tone: 'warn',
    title,
    text: status.state === 'failed' ? failureSentence(troubleOf(status.trouble)) : where,
    action: { label: t('changes.journal.open'), run: () => (journal.isShown = true) },
  });
}

/** Undoes exactly or not at all. A refusal opens the review, which names the keys that are in the way, or offers to unlock. */
async function undoNow(change: string): Promise<void> {
  if ((useJournal().find(change)?.total ?? 0) > MAX_UNREVIEWED) {
    reviewUndo(change);
    return;
  }
  try {
    const started = await engine.changes.undo({ change });
    const job = await useJobs().endOf('applyChange', started.job);
    if (job.status.state === 'failed' && isRefusal(troubleOf(job.status.trouble))) reviewUndo(change);
    else announceEnd(job);
  } catch (error) {
    if (isRefusal(error)) reviewUndo(change);
    else announceFailure(error, t('changes.undo.failed'));
  }
}

function isRefusal(error: unknown): boolean {
  const code = failureOf(error)?.code;
  return code === 'KEYS_CHANGED' || code === 'LEASE_ENDED' || code === 'READ_ONLY';
}
