import { t } from '../../i18n/text';
import { LONGEST_IN_FIELD } from '../form/field-text';
import { showToast } from './toast';

/** Listens to `beforeinput`: refuses a paste or drop that could freeze the window, and says so. Editors take any size. */
export function refuseHugePaste(event: InputEvent): void {
  const { target: field, data } = event;
  if (!data || !(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement)) return;
  const replaced = (field.selectionEnd ?? 0) - (field.selectionStart ?? 0);
  if (field.value.length - replaced + data.length <= LONGEST_IN_FIELD) return;
  event.preventDefault();
  showToast({ tone: 'warn', title: t('ui.tooLongToPaste') });
}
