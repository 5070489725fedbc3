import type { Branch } from './branch';
import { CLASSES, NINE, NO_INDEX, ZERO } from './name-class';
import type { Span } from './outline';
import type { Forks, Part } from './part';
import { sums } from './sums';

/** Rows that some children of a folder have before a key. That key begins a child, or is the folder's end. */
export type RowsBefore = (ordinal: number) => number;

/** The rows of some keys by the class of their child, and what that was counted from. */
interface Tally {
  readonly rows: readonly number[];
  /** The classes of the children that go on from the keys before, and into the keys after. */
  readonly entered: number;
  readonly left: number;
  readonly isOpen: boolean;
  readonly forks: Forks;
  readonly stamp: number;
}

/** Tallies of whole chunks by level, so that a change costs only the chunks that it touches. */
const kept = new WeakMap<Part, Tally[]>();

/**
 * The classes of a folder's children in the order in which they are shown (see `nameClass`). Null when the folder keeps
 * etcd's order: it has no list indices, or other names that begin with a digit. `isOpen`: whether a child counts with all
 * rows of its keys in the fully open tree, which the outline must have counted, or as one row.
 */
export function numberOrder(branch: Branch, isOpen: boolean): Map<number, RowsBefore> | null {
  if (!mayHaveIndices(branch)) return null;
  const { outline, first, to, level } = branch;
  let entered = branch.classOf(first);
  const chunks = Array.from(outline.spans(first, to), (span) => {
    const tally = keptTally(span, level, entered, isOpen);
    entered = tally.left;
    return { span, tally };
  });
  const has = (name: number) => chunks.some(({ tally }) => tally.rows[name] !== 0);
  if (has(NO_INDEX)) return null;
  const firstChunk = outline.index.chunkOf(first);
  const classes = new Map<number, RowsBefore>();
  for (let name = 0; name < CLASSES; name++) {
    if (!has(name)) continue;
    const before = sums(chunks, ({ tally }) => tally.rows[name] ?? 0);
    classes.set(name, (ordinal) => {
      const place = outline.index.chunkOf(ordinal) - firstChunk;
      const chunk = chunks[place];
      const within =
        chunk &&
        tallyOf({ ...chunk.span, end: ordinal - chunk.span.start }, level, chunk.tally.entered, isOpen);
      return (before[place] ?? 0) + (within?.rows[name] ?? 0);
    });
  }
  return classes;
}

/** Rules out most folders by two searches. */
function mayHaveIndices(branch: Branch): boolean {
  if (branch.length < 2) return false;
  const rank = (byte: number) => branch.outline.index.rank(Uint8Array.of(...branch.path, byte));
  const first = rank(ZERO);
  return first < Math.min(rank(NINE + 1), branch.to) && branch.classOf(first) !== NO_INDEX;
}

function keptTally(span: Span, level: number, entered: number, isOpen: boolean): Tally {
  const { part, first, end } = span;
  if (end - first < part.count) return tallyOf(span, level, entered, isOpen);
  const byLevel = kept.get(part) ?? [];
  const known = byLevel[level];
  const isCurrent = known?.stamp === part.stamp && known.forks === part.forksAfter;
  if (isCurrent && known.entered === entered && known.isOpen === isOpen) return known;
  kept.set(part, byLevel);
  return (byLevel[level] = tallyOf(span, level, entered, isOpen));
}

function tallyOf({ part, first, end }: Span, level: number, entered: number, isOpen: boolean): Tally {
  const rows = new Array<number>(CLASSES).fill(0);
  let name = entered;
  for (let at = first; at < end; at++) {
    const shared = part.shared(at);
    if (shared === level) name = part.name(at);
    if (isOpen || shared <= level) rows[name] = (rows[name] ?? 0) + (isOpen ? part.rows(at) : 1);
  }
  return { rows, entered, left: name, isOpen, forks: part.forksAfter, stamp: part.stamp };
}
