import type { Amounts } from '@shared/contract/usage';

export function noAmounts(): Amounts {
  return { keys: 0, liveBytes: 0, historyBytes: 0, writes: 0 };
}

/** Changes `sum`. */
export function addTo(sum: Amounts, more: Amounts, times = 1): void {
  sum.keys += more.keys * times;
  sum.liveBytes += more.liveBytes * times;
  sum.historyBytes += more.historyBytes * times;
  sum.writes += more.writes * times;
}

/** A copy without any other fields. */
export function amountsOf({ keys, liveBytes, historyBytes, writes }: Amounts): Amounts {
  return { keys, liveBytes, historyBytes, writes };
}
