import type { Disposable } from '../lifecycle';
import type { ListSource } from '../list';
import { Listeners } from '../listeners';
import { ChangeThrottle } from './change-throttle';

/** A bounded log whose entries keep their numbers. It shows those of `[first, visibleEnd)`. */
export interface NumberedLog<Entry> {
  readonly first: number;
  readonly visibleEnd: number;
  /** null when the log has dropped it. */
  entry(seq: number): Entry | null;
  onChange(listener: () => void): Disposable;
}

/** A row stands for the last of `count` entries, which begin at number `first`. */
interface Group {
  readonly first: number;
  readonly count: number;
}

type Verdict = boolean | Promise<boolean>;

interface Options<Entry, Row> {
  /** null for every entry. */
  readonly matches: ((entry: Entry) => Verdict) | null;
  readonly rowOf: (seq: number, entry: Entry, group: Group | undefined) => Row;
  /** Matching neighbours share a row if this gives the same for them, and not null. */
  readonly groupOf?: (entry: Entry) => bigint | null;
  /** Shows only the entries with these numbers and those between them. */
  readonly between?: { readonly first: number; readonly last: number };
}

/** How long one slice of filtering may block the event loop, in milliseconds. */
const SLICE_MS = 6;
/** The most entries that wait for their values to be decoded. Others who decode get their turn after these. */
const MAX_UNDECIDED = 256;

/**
 * The entries of a log that match a filter, as a list that follows the log. Each entry is checked once, when it
 * arrives; a full log is processed in slices of a few milliseconds, during which the list grows. Without a filter
 * the list is the log itself and costs nothing. Does not own the log.
 */
export class LogView<Entry extends object, Row> implements ListSource<Row> {
  readonly #log: NumberedLog<Entry>;
  readonly #matches: Options<Entry, Row>['matches'];
  readonly #rowOf: Options<Entry, Row>['rowOf'];
  readonly #groupOf: Options<Entry, Row>['groupOf'];
  /** Number of the first entry after those that it may show. */
  readonly #end: number;
  readonly #listeners = new Listeners();
  readonly #subscription: Disposable;
  /** Numbers of the matching entries; those before `#head` were dropped by the log. */
  #hits: number[] = [];
  /** The hits that stand for several entries. Such a hit is the last of them. */
  readonly #groups = new Map<number, Group>();
  /** The group of the last hit. */
  #group: bigint | null = null;
  #head = 0;
  #forgotten = 0;
  /** Number of the next entry to check. */
  #next: number;
  #version = 0;
  #slice: NodeJS.Immediate | null = null;
  #isDecoding = false;
  #isDisposed = false;
  /** Length, `dropped` and the last hit as last reported; every change alters at least one of them. */
  #told = '';
  readonly #pace = new ChangeThrottle(() => this.#listeners.emit());

  constructor(log: NumberedLog<Entry>, { matches, rowOf, groupOf, between }: Options<Entry, Row>) {
    this.#log = log;
    this.#matches = matches ?? (groupOf || between ? () => true : null);
    this.#rowOf = rowOf;
    this.#groupOf = groupOf;
    this.#next = between?.first ?? log.first;
    this.#end = between ? between.last + 1 : Infinity;
    this.#subscription = log.onChange(() => {
      if (this.#isDecoding) this.#tell();
      else if (!this.#slice) this.#advance();
    });
    this.#advance();
  }

  get length(): number {
    return this.#matches ? this.#hits.length - this.#head : this.#log.visibleEnd - this.#log.first;
  }

  get version(): number {
    return this.#version;
  }

  /** Rows of this list that the log dropped or cleared; without a filter, including those from before the view. */
  get dropped(): number {
    return this.#matches ? this.#forgotten + this.#head : this.#log.first;
  }

  rows(from: number, to: number): readonly Row[] {
    this.#forget();
    const rows: Row[] = [];
    for (let at = Math.max(from, 0); at < Math.min(to, this.length); at++) {
      const seq = this.#matches ? this.#hits[this.#head + at] : this.#log.first + at;
      const entry = seq === undefined ? null : this.#log.entry(seq);
      if (seq !== undefined && entry) rows.push(this.#rowOf(seq, entry, this.#groups.get(seq)));
    }
    return rows;
  }

  onChange(listener: () => void): Disposable {
    return this.#listeners.add(listener);
  }

  async dispose(): Promise<void> {
    this.#isDisposed = true;
    if (this.#slice) clearImmediate(this.#slice);
    this.#slice = null;
    this.#pace.dispose();
    this.#listeners.clear();
    await this.#subscription.dispose();
  }

  /** Checks entries for one slice of time, and continues in the next turn if more are left. */
  #advance(): void {
    this.#slice = null;
    this.#forget();
    if (this.#matches) this.#search(this.#matches);
    this.#tell();
  }

  #search(matches: (entry: Entry) => Verdict): void {
    this.#next = Math.max(this.#next, this.#log.first);
    const until = performance.now() + SLICE_MS;
    const undecided = new Map<number, Verdict>();
    const isLeft = () => this.#next < Math.min(this.#log.visibleEnd, this.#end);
    while (isLeft() && undecided.size < MAX_UNDECIDED) {
      const seq = this.#next++;
      const entry = this.#log.entry(seq);
      const verdict = entry !== null && matches(entry);
      // A hit waits for the entries before it.
      if (entry && verdict === true && undecided.size === 0) this.#hit(seq, entry);
      else if (verdict !== false) undecided.set(seq, verdict);
      if (performance.now() > until) break;
    }
    if (undecided.size > 0) void this.#decide(undecided);
    else if (isLeft()) this.#slice = setImmediate(() => this.#advance());
  }

  async #decide(undecided: ReadonlyMap<number, Verdict>): Promise<void> {
    this.#isDecoding = true;
    for (const [seq, verdict] of undecided) {
      const entry = (await verdict) && this.#log.entry(seq);
      if (entry) this.#hit(seq, entry);
    }
    this.#isDecoding = false;
    if (this.#isDisposed) return;
    this.#slice = setImmediate(() => this.#advance());
    this.#tell();
  }

  #hit(seq: number, entry: Entry): void {
    const group = this.#groupOf?.(entry) ?? null;
    const continues = group !== null && group === this.#group && this.length > 0;
    const before = continues ? this.#hits.pop() : undefined;
    this.#group = group;
    this.#hits.push(seq);
    if (before === undefined) return;
    const { first, count } = this.#groups.get(before) ?? { first: before, count: 1 };
    this.#groups.delete(before);
    this.#groups.set(seq, { first, count: count + 1 });
  }

  /** Removes what the log has dropped. */
  #forget(): void {
    const oldest = () => this.#hits[this.#head] ?? Infinity;
    for (; oldest() < this.#log.first; this.#head++) this.#groups.delete(oldest());
    if (this.#head < 4096 || this.#head < this.#hits.length / 2) return;
    this.#hits = this.#hits.slice(this.#head);
    this.#forgotten += this.#head;
    this.#head = 0;
  }

  /** Reports nothing when nothing matched: a quiet list costs its window nothing. */
  #tell(): void {
    this.#forget();
    const now = `${this.length} ${this.dropped} ${this.#hits.at(-1) ?? ''}`;
    if (now === this.#told) return;
    this.#told = now;
    this.#version++;
    this.#pace.changed(this.length + this.dropped);
  }
}
