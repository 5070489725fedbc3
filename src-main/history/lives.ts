import type { HistoryRow } from '@shared/contract/history';
import type { KeyValue } from '../etcd/gen/mvcc_pb';

/** A key from its creation to its deletion. Its versions count up from 1, so their number says which there are. */
export interface Life {
  readonly created: bigint;
  /** The first version that is not compacted. */
  first: number;
  last: number;
  /** The revision of the last version. */
  upTo: bigint;
  deleted: bigint | null;
}

type Change = Pick<KeyValue, 'createRevision' | 'modRevision' | 'version'>;

/** Adds a change to the lives of a key, which are oldest first. */
export function note(
  lives: Life[],
  { createRevision, modRevision, version }: Change,
  isDeleted = false,
): void {
  const life = lives.at(-1);
  const latest = { last: Number(version), upTo: modRevision };
  if (isDeleted) {
    if (life) life.deleted ??= modRevision;
  } else if (life?.created === createRevision) Object.assign(life, latest);
  else lives.push({ created: createRevision, first: 1, deleted: null, ...latest });
}

/** How many rows a life has: its deletion, and each version. */
export function rowCount({ first, last, deleted }: Life): number {
  return last - first + 1 + (deleted === null ? 0 : 1);
}

/** The rows `[from, to)` of lives that are oldest first. Rows are newest first. */
export function rowsOf(lives: readonly Life[], from: number, to: number): HistoryRow[] {
  const rows: HistoryRow[] = [];
  let start = 0;
  for (const life of lives.toReversed()) {
    const end = start + rowCount(life);
    for (let index = Math.max(from, start); index < Math.min(to, end); index++) {
      const version = life.first + (end - 1 - index);
      const place = { created: String(life.created), upTo: String(life.upTo), version };
      rows.push(
        version > life.last
          ? { kind: 'deleted', revision: String(life.deleted) }
          : { kind: 'version', ...place, hasPrevious: version > life.first },
      );
    }
    if (end >= to) break;
    start = end;
  }
  return rows;
}
