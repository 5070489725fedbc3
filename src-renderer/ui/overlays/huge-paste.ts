import { t } from '../../i18n/text';
import { isTooLong } from '../form/field-text';
import { showToast } from './toast';

/** Listens to `beforeinput`: refuses a paste or drop that could freeze the window, and says so. Editors take any size. */
export function refuseHugePaste(event: InputEvent): void {
  const { target: field, data } = event;
  if (!data || !(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement)) return;
  const { value, selectionStart, selectionEnd } = field;
  if (!isTooLong(value.slice(0, selectionStart ?? 0) + data + value.slice(selectionEnd ?? 0))) return;
  event.preventDefault();
  showToast({ tone: 'warn', title: t('ui.tooLongToPaste') });
}
