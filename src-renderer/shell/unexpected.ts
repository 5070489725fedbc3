import { errorDetails, failureText } from '../i18n/failure-text';
import { t } from '../i18n/text';
import { failureOf, TransportLost } from '../rpc/failure';
import { showToast } from '../ui/overlays/toast';

/**
 * Reports an error that has no place of its own in the window: a bug in an event handler, an unhandled promise. A failure
 * with a code, such as a full disk, is told in its own words. Ignores cancelled calls, and lost transports, which the window's
 * banner reports.
 */
export function reportUnexpected(error: unknown): void {
  if (error instanceof TransportLost || (error instanceof Error && error.name === 'AbortError')) return;
  const failure = failureOf(error);
  if (failure) {
    const { what, next } = failureText(failure);
    showToast({ tone: 'danger', title: what, text: next });
    return;
  }
  showToast({
    tone: 'danger',
    title: t('shell.unexpected'),
    text: error instanceof Error ? error.message : String(error),
    details: errorDetails(error),
  });
}
