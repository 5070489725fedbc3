import { amountOf, type UsageRow, type UsageScan } from '@shared/contract/usage';

/** Less history is not worth a notice. Bytes. */
const MIN_HISTORY = 1_000_000;
const MAX_NAMED = 3;

/**
 * Where the history is, when it outweighs the live data: the few keys that have most of it, or else the folders that have the most.
 * null when history is not what fills the database.
 */
export function historyHolders({ total, largestKeys, largest }: UsageScan): UsageRow[] | null {
  if (total.historyBytes < MIN_HISTORY || total.historyBytes < amountOf(total, 'bytes') / 2) return null;
  const notable = (rows: readonly UsageRow[]) =>
    rows
      .filter(({ historyBytes }) => historyBytes >= total.historyBytes / 10)
      .sort((a, b) => b.historyBytes - a.historyBytes)
      .slice(0, MAX_NAMED);
  const keys = notable(largestKeys);
  const inKeys = keys.reduce((sum, { historyBytes }) => sum + historyBytes, 0);
  return inKeys >= total.historyBytes * 0.75 ? keys : notable(largest);
}
