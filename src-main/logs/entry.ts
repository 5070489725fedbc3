import type { LogLevel, LogRow } from '@shared/contract/logs';
import type { Page } from '../base/memory/page';
import { fieldsText } from './record';

/** A line as stored and searched. What lists need of every line is at hand; the rest may be packed. */
export class Entry {
  readonly seq: number;
  readonly node: string;
  readonly level: LogLevel;
  readonly #place: Page<LogRow> | LogRow;
  readonly #index: number;
  #haystack: string | null = null;

  /**
   * `order` is the line's position in time, in microseconds since 1970. A line without a time, or with an earlier
   * one, takes that of the line before it, so that a node's lines keep the order of its file (etcd's threads write
   * a few microseconds apart). With a `page`, the row is kept there.
   */
  constructor(
    row: LogRow,
    readonly order: number,
    page: Page<LogRow> | null = null,
  ) {
    this.seq = row.seq;
    this.node = row.node;
    this.level = row.level;
    this.#place = page ?? row;
    this.#index = page?.add(row, bytesOf(row)) ?? 0;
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

/** About what the row takes as JSON. */
function bytesOf({ message, fields }: LogRow): number {
  return fields.reduce((sum, { name, value }) => sum + name.length + value.length + 20, message.length + 130);
}

function haystackOf(row: LogRow): string {
  return [row.message, ...fieldsText(row), row.caller ?? ''].join('\n').toLowerCase();
}
