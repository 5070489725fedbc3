import {
  type ChangeKind,
  type PlanRequest,
  type RowCounts,
  type RowKind,
  rowKinds,
} from '@shared/contract/changes';

/** `all` is every row that differs. */
export type Filter = RowKind | 'all';

export function kindsIn(filter: Filter): RowKind[] {
  return filter === 'all' ? rowKinds.filter((kind) => kind !== 'equal') : [filter];
}

export function countOf(counts: RowCounts, filter: Filter): number {
  return kindsIn(filter).reduce((sum, kind) => sum + counts[kind], 0);
}

/** What a kind of row is called in this plan. */
type RowWord = RowKind | 'moved' | 'done' | 'conflict';

export function rowWord(kind: RowKind, request: PlanRequest['kind'], change: ChangeKind): RowWord {
  if (kind === 'new' && change === 'move') return 'moved';
  if (kind === 'equal' && request === 'resume') return 'done';
  // Only a move and a copy find other keys in their way. Elsewhere, the key is no longer what it was.
  if (kind === 'collision' && request !== 'move' && request !== 'copy') return 'conflict';
  return kind;
}

export const INKS: Readonly<Record<RowKind, string>> = {
  new: 'text-ok',
  changed: 'text-accent',
  removed: 'text-danger',
  collision: 'text-warn',
  equal: 'text-ink-faint',
};
