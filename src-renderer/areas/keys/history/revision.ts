import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import { openReview } from '../../../changes/review';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { announceFailure } from '../../../words/announce';
import { formatNumber } from '../../../words/format';
import { usePast } from '../view/past';
import { isFolder, type KeySubject } from '../view/subject';

/** Begins "View at revision" at the newest one, from where the user goes back. */
export async function viewAtRevision(connection: ConnectionRef): Promise<void> {
  const past = usePast();
  const abort = new AbortController();
  try {
    for await (const { newest } of await engine.history.span({ connection }, { signal: abort.signal })) {
      past.show(connection, newest);
      return;
    }
  } catch (error) {
    announceFailure(error);
  } finally {
    abort.abort();
  }
}

/** The name of the action that restores a subject. */
export function restoreTitle(subject: KeySubject): string {
  if (!isFolder(subject)) return t('history.past.restoreKey');
  return t(subject.path.length > 0 ? 'history.past.restoreFolder' : 'history.past.restoreAll');
}

/** Reviews making a key or a folder what it is on a connection that is pinned to a revision. Then shows the present. */
export function restoreFrom(pinned: ConnectionRef, subject: KeySubject): void {
  const [connection, revision, past] = [presentOf(pinned), pinned.at, usePast()];
  if (revision === undefined) return;
  const { path } = subject;
  const named = { revision: formatNumber(revision) };
  const review = {
    title: t('history.past.restoreTitle', named),
    onApplied: () => past.show(connection, null),
  };
  if (isFolder(subject)) {
    const source = { kind: 'connection', connection, prefix: path, revision } as const;
    const request = { kind: 'restore', source, target: { connection, prefix: path }, remove: true } as const;
    openReview({ ...review, request, notes: [t('history.past.removes', named)] });
  } else {
    const edits = [{ key: path, value: { revision } }];
    openReview({
      ...review,
      request: { kind: 'edit', as: 'restore', connection, edits, collisions: 'stop' },
    });
  }
}
