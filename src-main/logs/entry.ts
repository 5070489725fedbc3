import type { LogLevel, LogRow } from '@shared/contract/logs';
import { microsOf } from '@shared/micros';
import type { CompressedPage } from '../base/bytes/compressed-page';
import { CLOCK_STEP, clockRollback } from '../base/scheduling/clock-rollback';
import { fieldsText } from './record';

/** A line as stored and searched. What lists need of every line is at hand; the rest may be packed. */
export class Entry {
  readonly seq: number;
  readonly node: string;
  readonly level: LogLevel;
  /** Whether its timestamp differs from its position because the clock was set back. */
  readonly isDisplaced: boolean;
  /** The approximate size of its row as JSON. */
  readonly bytes: number;
  readonly #order: number;
  readonly #place: CompressedPage<LogRow> | LogRow;
  readonly #index: number;
  #haystack: string | null = null;

  /**
   * `order` is the line's position in time, in microseconds since 1970. A line without a time, or with an earlier
   * one, takes that of the line before it, so that a node's lines keep the order of its file (etcd's threads write
   * a few microseconds apart). A line of a live log has a `page`, where its row is kept.
   */
  constructor(row: LogRow, order: number, page: CompressedPage<LogRow> | null = null) {
    this.#order = page ? order + clockRollback.total : order;
    this.isDisplaced = row.at !== null && isDisplaced(microsOf(row.at), order);
    this.seq = row.seq;
    this.node = row.node;
    this.level = row.level;
    this.#place = page ?? row;
    this.bytes = bytesOf(row);
    this.#index = page?.add(row, this.bytes) ?? 0;
  }

  /** The position in time. That of a live log moves back when the clock is set back. */
  get order(): number {
    return 'items' in this.#place ? this.#order - clockRollback.total : this.#order;
  }

  get row(): LogRow {
    const row = 'items' in this.#place ? this.#place.items[this.#index] : this.#place;
    if (!row) throw new RangeError(String(this.#index));
    return row;
  }

  /**
   * Message, fields as `name=value` and caller, in lower case, in the form that a window shows: strings without
   * quotes. Created at the first search and kept, since most searches are typed letter by letter.
   */
  get haystack(): string {
    return (this.#haystack ??= haystackOf(this.row));
  }
}

/** A line of this run may also be late because its process was paused before it wrote the line. */
function isDisplaced(own: number, order: number): boolean {
  return own - order > CLOCK_STEP || (order - own > CLOCK_STEP && own < performance.timeOrigin * 1000);
}

function bytesOf({ message, fields }: LogRow): number {
  return fields.reduce((sum, { name, value }) => sum + name.length + value.length + 20, message.length + 130);
}

function haystackOf(row: LogRow): string {
  return [row.message, ...fieldsText(row), row.caller ?? ''].join('\n').toLowerCase();
}
