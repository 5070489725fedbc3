import type { SavedEntry } from '@shared/contract/local';

/** Whether the nodes are known to have different histories. Within one history, a later entry never has an earlier revision. */
export function haveForked(saved: readonly SavedEntry[]): boolean {
  const known = saved.flatMap(({ applied, revision }) =>
    revision === null ? [] : { index: BigInt(applied), revision: BigInt(revision) },
  );
  return known.some((one) => known.some((other) => one.index > other.index && one.revision < other.revision));
}
