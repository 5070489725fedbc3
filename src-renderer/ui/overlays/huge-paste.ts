import { t } from '../../i18n/text';
import { showToast } from './toast';

/**
 * What a browser's field takes in one paste. It needs 10 s for 300,000 lines. Anything but plain ASCII can be much slower:
 * 190,000 characters took 42 s after one right-to-left mark.
 */
const MOST = { ascii: 200_000, other: 10_000, lines: 10_000 };

/** Listens to `beforeinput`: refuses a paste or drop that would freeze the window, and says so. Editors take any size. */
export function refuseHugePaste(event: InputEvent): void {
  if (!(event.target instanceof Element) || !event.target.matches('input, textarea')) return;
  if (!isHuge(event.data ?? '')) return;
  event.preventDefault();
  showToast({ tone: 'warn', title: t('ui.tooLongToPaste') });
}

function isHuge(text: string): boolean {
  const longest = /[^ -~\r\n]/.test(text) ? MOST.other : MOST.ascii;
  return text.length > longest || text.split(/\r\n?|\n/).length > MOST.lines;
}
