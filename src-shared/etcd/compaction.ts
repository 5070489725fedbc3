/** The revisions that a cluster can still read. */
interface History {
  readonly oldest: bigint;
  readonly newest: bigint;
}

const MIN_KEPT = 10n;

/**
 * How many past revisions a compaction keeps by default: the newest tenth, and at least ten. A fixed number would be a second of
 * a busy cluster, and all the history of a quiet one with large values.
 */
export function keptByDefault({ oldest, newest }: History): bigint {
  const tenth = (newest - oldest + 9n) / 10n;
  return tenth > MIN_KEPT ? tenth : MIN_KEPT;
}

/** The revision to compact at, so that `kept` past revisions stay readable; null when that discards nothing. */
export function compactionPoint({ oldest, newest }: History, kept: bigint): bigint | null {
  return newest - kept > oldest ? newest - kept : null;
}

/** About how many bytes a compaction at `point` frees, and how many more one that keeps no history would. */
export function freedAt(
  gains: readonly { readonly revision: string; readonly bytes: number }[],
  point: bigint | null,
) {
  const freed = gains.findLast(({ revision }) => point !== null && BigInt(revision) <= point)?.bytes ?? 0;
  return { freed, left: (gains.at(-1)?.bytes ?? 0) - freed };
}
