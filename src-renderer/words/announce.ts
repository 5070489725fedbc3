import { errorDetails, failureSentence } from '../i18n/failure-text';
import { t, type TextsIn } from '../i18n/text';
import { WriteDeclined, failureOf } from '../rpc/failure';
import { copyText } from '../ui/clipboard';
import { showToast } from '../ui/overlays/toast';
import { shortened } from './format';

/** Shows a failed action as a toast; what nobody expected brings its details, to be copied. `title` says what failed. A write that the user declined is no failure. */
export function announceFailure(error: unknown, title = t('ui.failed')): void {
  if (error instanceof WriteDeclined) return;
  showToast({
    tone: 'danger',
    title,
    text: failureSentence(error),
    details: failureOf(error) ? undefined : errorDetails(error),
  });
}

/** What a write does, and to which key, folder or lease. */
export interface Write {
  readonly does: TextsIn<'ui.failedWrite'>;
  readonly name?: string;
}

/** Reports that a write failed after its dialog or pane was closed. Several may fail at once, so each is named. */
export function announceFailedWrite(error: unknown, { does, name = '' }: Write): void {
  announceFailure(error, t(`ui.failedWrite.${does}`, { name: shortened(name, 200) }));
}

/** Reports that a guard refused a write after its dialog or pane was closed. `name` is the key, folder or lease. */
export function announceConflict(name: string): void {
  showToast({
    tone: 'warn',
    title: t('ui.conflict', { name: shortened(name, 200) }),
    text: t('ui.conflictText'),
  });
}

/** Copies, and reports whether that worked; `copied` is the text that says so. */
export async function copyAnnounced(text: string, copied: string): Promise<void> {
  const done = await copyText(text);
  showToast(done ? { tone: 'ok', title: copied } : { tone: 'warn', title: t('ui.copyFailed') });
}
