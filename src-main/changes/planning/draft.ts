import { startsWith } from '@shared/bytes';
import type { Collisions, RowKind } from '@shared/contract/changes';
import { isFailure } from '../../base/failure';
import { EventLoopYielder } from '../../base/scheduling/slices';
import { leaseTimeToLive } from '../../etcd/calls/lease';
import { readEach } from '../../etcd/calls/value-pages';
import type { Target } from '../cluster/target';
import { NamedKeys } from '../rows/naming';
import { holds, nameOf, type Row, withoutPrevious, withoutValue, writesOf } from '../rows/row';
import type { Rows } from '../rows/rows';

/** A row that a request asks for. */
export interface Wanted extends Row {
  /** `occupied`: only because its key exists, which is no collision if that key moves away. */
  readonly collision?: 'occupied' | 'changed' | null;
  /** It was written earlier, whatever its keys hold now. */
  readonly isDone?: boolean;
}

interface DraftOptions {
  /** null for a comparison that cannot be applied. */
  readonly target: Target | null;
  readonly collisions: Collisions;
  /** Previous values are kept until they and the new ones take this much. Bytes. */
  readonly budget: number;
  readonly signal: AbortSignal;
  readonly onProgress: (read: number, total: number | null) => void;
}

/** An equal row keeps its value only if it is small, and among the first rows. */
const SHOWN = { bytes: 4096, rows: 10_000 };
/** Rows between two looks at the clock. */
const CLOCK_EVERY = 64;
/** The leases whose state is remembered. */
const MAX_LEASES = 100_000;

/** Collects the rows of a plan: gives each its kind, and takes off leases that have ended. */
export class Draft {
  readonly withoutLease = new NamedKeys();
  /** How many rows there will be, if that is known. */
  total: number | null = null;
  /** What the keys that move away begin with. */
  fromPrefix: Uint8Array = new Uint8Array();
  readonly #isAlive = new Map<bigint, boolean>();
  /** The occupied keys that may yet move away, with their rows. */
  readonly #occupied = new Map<string, Pick<Wanted, 'collision'> & { readonly index: number }>();
  readonly #yielder = new EventLoopYielder();
  #keptBytes = 0;

  constructor(
    readonly rows: Rows,
    private readonly options: DraftOptions,
  ) {}

  async add(wanted: readonly Wanted[]): Promise<void> {
    await this.#learnLeases(wanted);
    for (const row of wanted) {
      this.#add(this.#withLivingLeases(row));
      if (this.rows.length % CLOCK_EVERY === 0 && this.#yielder.isDue)
        await this.#yielder.yieldNow(this.options.signal);
    }
    this.options.onProgress(this.rows.length, this.total);
  }

  /** Lets each row whose key moves away wait for that move, instead of overwriting the key. */
  async finish(): Promise<void> {
    const { rows } = this;
    rows.settle();
    if (this.#occupied.size === 0) return;
    for (const index of rows.vacatingFirst(rows.where((each) => rows.is(each, 'moves')))) {
      const { from } = rows.at(index);
      const waiting = from?.after === null ? this.#occupied.get(nameOf(from.key)) : undefined;
      if (waiting) {
        rows.set(waiting.index, 'waits', true);
        if (!rows.is(index, 'checked')) rows.set(waiting.index, 'checked', false);
        else if (waiting.collision === 'occupied') {
          rows.set(waiting.index, 'checked', true);
          rows.setKind(waiting.index, 'new');
        }
      }
      if (this.#yielder.isDue) await this.#yielder.yieldNow(this.options.signal);
    }
  }

  #add(row: Wanted): void {
    const kind = kindOf(row);
    if (kind === 'equal') {
      const { key, from } = row;
      const isShown = this.rows.length < SHOWN.rows && (row.before?.size ?? 0) <= SHOWN.bytes;
      const before = isShown ? row.before : withoutValue(row.before);
      this.rows.add(
        { key, before, after: null, from: from && { key: from.key, before: null, after: null } },
        kind,
        false,
      );
      return;
    }
    const isChecked = kind !== 'collision' || this.options.collisions === 'overwrite';
    const index = this.rows.add(
      this.#keptBytes > this.options.budget ? withoutPrevious(row) : row,
      kind,
      isChecked,
    );
    this.#keptBytes += this.rows.bytesAt(index);
    const { key, before, from, collision } = row;
    if (collision && before && from && startsWith(key, this.fromPrefix))
      this.#occupied.set(nameOf(key), { index, collision });
  }

  #withLivingLeases(row: Wanted): Wanted {
    const hasEnded = ({ after }: Pick<Row, 'after'>) =>
      after !== null && this.#isAlive.get(after.lease) === false;
    if (this.#isAlive.size === 0 || row.isDone || !writesOf(row).some(hasEnded)) return row;
    this.withoutLease.add(row.key);
    const living = <W extends Pick<Row, 'after'>>(write: W): W =>
      write.after && hasEnded(write) ? { ...write, after: { value: write.after.value, lease: 0n } } : write;
    return { ...living(row), from: row.from && living(row.from) };
  }

  /** A lease that one of a row's keys has now is known to live. */
  async #learnLeases(wanted: readonly Wanted[]): Promise<void> {
    const { target, signal } = this.options;
    if (!target) return;
    if (this.#isAlive.size > MAX_LEASES) this.#isAlive.clear();
    const unknown = new Set<bigint>();
    const note = ({ before, from }: Row, lease = 0n) => {
      const isKnown = lease === 0n || lease === before?.lease || lease === from?.before?.lease;
      if (!isKnown && !this.#isAlive.has(lease)) unknown.add(lease);
    };
    for (const row of wanted) {
      note(row, row.after?.lease);
      note(row, row.from?.after?.lease);
    }
    await readEach([...unknown], async (id) => {
      try {
        await leaseTimeToLive(target.client, id, { signal });
        this.#isAlive.set(id, true);
      } catch (error) {
        if (!isFailure(error) || error.code !== 'LEASE_NOT_FOUND') throw error;
        this.#isAlive.set(id, false);
      }
      return { result: null, bytes: 0 };
    });
  }
}

function kindOf(row: Wanted): RowKind {
  const { before, after, from } = row;
  if (row.isDone || (holds(before, after) && (!from || holds(from.before, from.after)))) return 'equal';
  if (row.collision) return 'collision';
  if (!after) return 'removed';
  return before ? 'changed' : 'new';
}
