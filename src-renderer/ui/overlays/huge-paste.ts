import { t } from '../../i18n/text';
import { showToast } from './toast';

/** What a browser's field takes in one paste. It needs 10 s for 300,000 lines. */
const MOST = { characters: 200_000, lines: 10_000 };

/** Listens to `beforeinput`: refuses a paste or drop that would freeze the window, and says so. Editors take any size. */
export function refuseHugePaste(event: InputEvent): void {
  if (!(event.target instanceof Element) || !event.target.matches('input, textarea')) return;
  const text = event.data ?? '';
  if (text.length <= MOST.characters && text.split('\n').length <= MOST.lines) return;
  event.preventDefault();
  showToast({ tone: 'warn', title: t('ui.tooLongToPaste') });
}
