import { toText } from '@shared/bytes';
import { amountOf, type Amounts, type Measure, type UsageRow } from '@shared/contract/usage';
import { t } from '../../i18n/text';
import { formatNumber, formatBytes, shortenedToEnd } from '../../words/format';

/** An amount as a table shows it. An estimate has a ≈ before it. */
export function figureOf(amounts: Amounts, measure: Measure, isEstimate: boolean): string {
  const amount = amountOf(amounts, measure);
  const figure = measure === 'keys' || measure === 'writes' ? formatNumber(amount) : formatBytes(amount);
  const hasHistory =
    measure === 'bytes' ? amounts.historyBytes > 0 : measure === 'historyBytes' || measure === 'writes';
  return isEstimate && hasHistory && amount > 0 ? t('usage.about', { figure }) : figure;
}

/** A row's path without that of its folder. A key whose name is the folder's keeps all of it. */
export function nameOf({ path }: UsageRow, folder: Uint8Array = new Uint8Array()): string {
  return shortenedToEnd(toText(path.length > folder.length ? path.subarray(folder.length) : path));
}

/** The parts of the place in Keys that shows a key or a folder. */
export function partsOf({ path, isFolder }: Pick<UsageRow, 'path' | 'isFolder'>): Record<string, string> {
  return path.length === 0 ? {} : { [isFolder ? 'folder' : 'key']: toText(path) };
}

/** How much of a row's amount is history, from 0 to 1. */
export function historyShare(amounts: Amounts, measure: Measure): number {
  if (measure === 'bytes') return amounts.historyBytes / (amountOf(amounts, measure) || 1);
  return measure === 'historyBytes' ? 1 : 0;
}
