import type { Branch } from './branch';
import { nameOrder } from './name-order';
import { numberOrder, type RowsBefore } from './number-order';
import { countWhile, sums } from './sums';

/** Rows that the child with this key has more than by default, or fewer. */
export interface Extra {
  readonly ordinal: number;
  readonly rows: number;
}

export interface LayoutOptions {
  /** Whether folders are open by default. */
  readonly isOpen: boolean;
  /** Whether numbers are ordered by value. */
  readonly byNumber: boolean;
}

/** A child by its first key and its position in etcd's order. Its rows are `[start, end)` of those below its folder. */
export interface Child {
  readonly ordinal: number;
  readonly position: number;
  readonly start: number;
  readonly end: number;
}

/** Children that are shown together, in etcd's order: those of one class or stretch, or all. */
interface Run {
  /** Whether it has the child that begins with this key. */
  readonly has: (ordinal: number) => boolean;
  readonly start: number;
  readonly before: RowsBefore;
}

/** Which rows below a folder belong to which child. Has no object for a child of a wide folder, so that opens as fast as any. */
export class Layout {
  #length = 0;
  readonly #runs: Run[] = [];
  /** Rows are read one after the other, so the next one is mostly in this child or in its neighbour. */
  #last: Child = { ordinal: 0, position: -1, start: 0, end: 0 };

  /** `extras` are in the order of their keys. */
  constructor(
    readonly branch: Branch,
    { isOpen, byNumber }: LayoutOptions,
    extras: readonly Extra[] = [],
  ) {
    const { outline, first, to, level } = branch;
    // The rows of the first key include this folder and those above it.
    const all = isOpen ? [{ ordinal: first, rows: -outline.rowsDownTo(first, level) }, ...extras] : extras;
    const classes = byNumber ? numberOrder(branch, isOpen) : null;
    const stretches = byNumber ? nameOrder(branch, classes !== null) : null;
    const add = (has: Run['has'], before: RowsBefore) => {
      this.#runs.push({ has, start: this.#length, before });
      this.#length += before(to);
    };
    if (classes && !stretches) {
      const names = all.map(({ ordinal }) => branch.classOf(ordinal));
      for (const [name, plain] of classes) {
        const own = all.filter((_, at) => names[at] === name);
        add((ordinal) => branch.classOf(ordinal) === name, withExtras(plain, own));
      }
      return;
    }
    const before = withExtras(byteOrder(branch, isOpen), all);
    for (const { from, to: end } of stretches ?? [{ from: first, to }]) {
      const skipped = before(from);
      add(
        (ordinal) => from <= ordinal && ordinal < end,
        (ordinal) => before(Math.min(Math.max(ordinal, from), end)) - skipped,
      );
    }
  }

  /** Rows below the folder. */
  get length(): number {
    return this.#length;
  }

  /** The child that a row belongs to. */
  childAt(row: number): Child {
    const holds = ({ start, end }: Child) => start <= row && row < end;
    if (holds(this.#last)) return this.#last;
    const run = this.#runs.findLast(({ start }) => start <= row);
    if (!run || row >= this.length) throw new RangeError(`no row ${row}`);
    const { branch } = this;
    const startOf = (position: number) => run.start + run.before(branch.childAt(position));
    const child = (position: number) => ({
      position,
      ordinal: branch.childAt(position),
      start: startOf(position),
      end: startOf(position + 1),
    });
    const next = child((this.#last.position + 1) % branch.length);
    this.#last = holds(next) ? next : child(countWhile(branch.length, (at) => startOf(at) <= row) - 1);
    return this.#last;
  }

  /** The row of the child that begins with this key. */
  rowOf(ordinal: number): number {
    const run = this.#runs.find(({ has }) => has(ordinal));
    return run ? run.start + run.before(ordinal) : 0;
  }
}

function byteOrder({ outline, level, first }: Branch, isOpen: boolean): RowsBefore {
  const before: RowsBefore = (ordinal) =>
    isOpen ? outline.rowsBefore(ordinal) : outline.childrenBefore(level, ordinal);
  const skipped = before(first);
  return (ordinal) => before(ordinal) - skipped;
}

function withExtras(plain: RowsBefore, extras: readonly Extra[]): RowsBefore {
  const before = sums(extras, ({ rows }) => rows);
  return (ordinal) =>
    plain(ordinal) + (before[countWhile(extras.length, (at) => (extras[at]?.ordinal ?? 0) < ordinal)] ?? 0);
}
