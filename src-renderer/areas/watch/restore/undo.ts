import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ReadFrom } from '@shared/contract/base/read-from';
import type { Edit } from '@shared/contract/changes';
import type { Transaction } from '@shared/contract/history';
import type { EventRow, UndoEdits, WatchEvent } from '@shared/contract/watch';
import { openReview } from '../../../changes/review';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { failureOf } from '../../../rpc/failure';
import { dismissToast, showToast, toasts } from '../../../ui/overlays/toast';
import { formatNumber } from '../../../words/format';

const before = (revision: string) => ({ revision: String(BigInt(revision) - 1n) });

/** Reviews putting back what a change replaced: from the log, or else from etcd's history. A later change is a collision. */
export function restorePrevious(connection: ConnectionRef, event: WatchEvent): void {
  const { key, revision, previous, lease } = event;
  const value = previous?.value ?? before(revision);
  const edit: Edit =
    event.change === 'deleted'
      ? { key, value, modRevision: '0', ...(previous && { lease }) }
      : { key, value, modRevision: revision };
  openReview({
    title: t('history.watch.restoreTitle', { revision: formatNumber(revision) }),
    request: { kind: 'edit', as: 'restore', connection, edits: [edit], collisions: 'stop' },
  });
}

interface Undo extends ReadFrom {
  readonly edits: Edit[];
  readonly notes: readonly string[];
}

/** Reviews undoing all that the transaction of a row changed. A log that may lack some of it is completed by etcd. */
export async function undoTransaction(
  connection: ConnectionRef,
  watch: string,
  row: EventRow,
): Promise<void> {
  const logged = await engine.watch.undoEdits({ watch, seq: row.seq });
  if (!logged) {
    showToast({ tone: 'warn', title: t('watch.details.gone') });
    return;
  }
  const isComplete = logged.isWhole && logged.leftOut === 0;
  const found = isComplete ? fromLog(logged) : await fromEtcd(connection, row.revision, logged);
  if (!found) return;
  const { notes, ...undo } = found;
  const { length } = undo.edits;
  const named = { revision: formatNumber(row.revision), n: formatNumber(length) };
  openReview({
    title: t('history.watch.undoTitle', named, length),
    request: { kind: 'edit', as: 'restore', connection, ...undo, collisions: 'stop' },
    notes,
  });
}

function fromLog({ edits, leftOut, isWhole }: UndoEdits): Undo {
  const notes = isWhole ? [] : [t('history.watch.onlyLogged')];
  if (leftOut > 0) notes.push(t('history.watch.leftOut', { n: formatNumber(leftOut) }, leftOut));
  return { edits, notes };
}

/** Reads behind a toast that can cancel it; null then. */
async function readTransaction(connection: ConnectionRef, revision: string): Promise<Transaction | null> {
  const abort = new AbortController();
  const title = t('history.watch.reading', { revision: formatNumber(revision) });
  showToast({
    tone: 'info',
    title,
    stays: true,
    action: { label: t('ui.cancel'), run: () => abort.abort() },
  });
  try {
    return await engine.history.transaction({ connection, revision }, { signal: abort.signal });
  } catch (error) {
    if (abort.signal.aborted) return null;
    throw error;
  } finally {
    for (const toast of toasts.value) if (toast.title === title) dismissToast(toast.id);
  }
}

async function fromEtcd(
  connection: ConnectionRef,
  revision: string,
  logged: UndoEdits,
): Promise<Undo | null> {
  try {
    const transaction = await readTransaction(connection, revision);
    if (!transaction) return null;
    const { keys, isPartial, ...readFrom } = transaction;
    // After a restore, the same revision is another transaction.
    const names = new Set(keys.map(({ key }) => toText(key)));
    if (logged.edits.some(({ key }) => !names.has(toText(key)))) return fromLog(logged);
    const value = before(revision);
    const edits = keys.map(({ key, isDeleted }) => ({ key, value, modRevision: isDeleted ? '0' : revision }));
    const more = keys.length - logged.edits.length - logged.leftOut;
    const notes = more > 0 ? [t('history.watch.beyondWatch', { n: formatNumber(more) }, more)] : [];
    if (isPartial) notes.push(t('history.watch.partial'));
    return { edits, notes, ...readFrom };
  } catch (error) {
    const code = failureOf(error)?.code;
    const isGone = code === 'REVISION_COMPACTED' || code === 'REVISION_FUTURE';
    if (isGone && logged.edits.length > 0) return fromLog(logged);
    throw error;
  }
}
