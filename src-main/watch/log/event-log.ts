import { budgets, type WatchMarker } from '@shared/contract/watch';
import type { Disposable } from '../../base/lifecycle';
import { Listeners } from '../../base/listeners';
import { type Event, Event_EventType } from '../../etcd/gen/mvcc_pb';
import { EventChunk, place, PLACE_BYTES } from './event-chunk';
import { SharedBudget } from './shared-budget';

export interface EventLogBounds {
  readonly events: number;
  /** Bytes of keys, values and previous values. */
  readonly bytes: number;
}

/** An event or marker of the log: its place in a chunk. Valid until the next change of the log, unless it comes from a `span`. */
export interface Entry {
  readonly chunk: EventChunk;
  readonly index: number;
  /** null for an event. */
  readonly marker: WatchMarker | null;
}

/**
 * The latest events of a watch, as many as its bounds and the shared budget allow, with markers for what happened to the watch itself.
 * Entries are numbered from 0 over the whole life of the log. While it is paused, new entries wait: views see the
 * log up to `visibleEnd`.
 */
export class EventLog implements Disposable {
  readonly #bounds: EventLogBounds;
  readonly #shared: SharedBudget;
  readonly #tenancy: Disposable;
  readonly #chunks: EventChunk[] = [];
  readonly #readers = new Listeners<[from: number, bytes: number]>();
  readonly #listeners = new Listeners();
  /** A dropped chunk, to be filled again: only a full garbage collection would free it. */
  #spare: EventChunk | null = null;
  #first = 0;
  #end = 0;
  #bytes = 0;
  #received = 0;
  #receivedBytes = 0;
  #deletions = 0;
  #dropped = 0;
  #pause: { readonly end: number; readonly received: number; readonly bytes: number } | null = null;

  constructor(bounds: EventLogBounds = budgets.medium, shared = new SharedBudget()) {
    this.#bounds = bounds;
    this.#shared = shared;
    this.#tenancy = shared.add(this);
  }

  /** Number of the first entry still held. */
  get first(): number {
    return this.#first;
  }

  /** Number of the next entry. */
  get end(): number {
    return this.#end;
  }

  /** Entries before it are shown: all of them, or those from before the pause. */
  get visibleEnd(): number {
    return Math.max(this.#pause?.end ?? this.#end, this.#first);
  }

  /** How many events were ever added. */
  get received(): number {
    return this.#received;
  }

  /** How many of them are deletions. */
  get deletions(): number {
    return this.#deletions;
  }

  /** How many events were dropped for lack of room. */
  get dropped(): number {
    return this.#dropped;
  }

  /** The bytes that its entries take. */
  get memory(): number {
    return this.#bytes + (this.#end - this.#first) * PLACE_BYTES;
  }

  get paused(): boolean {
    return this.#pause !== null;
  }

  /** How many events were added since the pause. */
  get waiting(): number {
    return this.#pause ? this.#received - this.#pause.received : 0;
  }

  /** Whether half of the log's capacity is waiting. More would push out first what is shown, then what waits. */
  get waitsLong(): boolean {
    if (!this.#pause) return false;
    const bytes = this.#receivedBytes - this.#pause.bytes;
    if (bytes + this.waiting * PLACE_BYTES >= this.#shared.share / 2) return true;
    return this.waiting >= this.#bounds.events / 2 || bytes >= this.#bounds.bytes / 2;
  }

  /** Whether a file or an alert reads new entries. */
  get isRead(): boolean {
    return this.#readers.size > 0;
  }

  /** Adds copies of events in order, all received at `at` (milliseconds since 1970). */
  add(events: readonly Event[], at: number): void {
    if (events.length === 0) return;
    let bytes = 0;
    for (const event of events) {
      bytes += this.#chunk().add(event, at);
      this.#end++;
      if (event.type === Event_EventType.DELETE) this.#deletions++;
    }
    this.#received += events.length;
    this.#added(events.length, bytes);
  }

  mark(marker: WatchMarker, at: number): void {
    this.#chunk().addMarker(marker, at);
    this.#end++;
    this.#added(1, 0);
  }

  pause(paused: boolean): void {
    if (paused === this.paused) return;
    this.#pause = paused ? { end: this.#end, received: this.#received, bytes: this.#receivedBytes } : null;
    this.#changed();
  }

  /** Removes what is shown; keeps what waits. */
  clear(): void {
    const end = this.visibleEnd;
    while (this.#first < end) this.#forgetFirst();
    this.#changed();
  }

  /** Drops the oldest chunk, but neither the last entry nor what a pause has promised to keep. False when nothing is dropped. */
  shrink(): boolean {
    const [oldest] = this.#chunks;
    const kept = this.#pause && !this.isRead ? this.#pause.end : Infinity;
    const end = Math.min(oldest ? oldest.first + oldest.count : 0, kept, this.#end - 1);
    if (end <= this.#first) return false;
    while (this.#first < end) this.#dropFirst();
    this.#changed();
    return true;
  }

  /** Leaves its part of the shared budget to the other logs. */
  dispose(): void {
    void this.#tenancy.dispose();
  }

  /** The entry with that number; null when it is not held. Cheap: a search in the list of chunks. */
  entry(seq: number): Entry | null {
    if (seq < this.#first || seq >= this.#end) return null;
    const chunk = this.#chunks[this.#chunkOf(seq)];
    return chunk ? entryAt(chunk, seq - chunk.first) : null;
  }

  /** The held entries `[from, to)`, to be read once. They stay readable when the log drops them; nothing is copied. */
  span(from: number, to: number): Iterable<Entry> {
    return entriesIn(this.#lend(from, to), from, to);
  }

  /**
   * Calls `reader` with all new entries and the memory that they take, even while the log is paused. It may read them later, but
   * each is valid only until it takes the next.
   */
  onAdded(reader: (span: Iterable<Entry>, bytes: number) => void): Disposable {
    return this.#readers.add((from, bytes) =>
      reader(
        entriesIn(this.#lend(from, this.#end), from, this.#end, (chunk) => chunk.lent--),
        bytes,
      ),
    );
  }

  /** Calls `listener` once after each change. */
  onChange(listener: () => void): Disposable {
    return this.#listeners.add(listener);
  }

  #lend(from: number, to: number): EventChunk[] {
    const chunks = this.#chunks.slice(this.#chunkOf(from), this.#chunkOf(to) + 1);
    for (const chunk of chunks) chunk.lent++;
    return chunks;
  }

  #added(entries: number, bytes: number): void {
    this.#bytes += bytes;
    this.#receivedBytes += bytes;
    this.#readers.emit(this.#end - entries, bytes + entries * PLACE_BYTES);
    this.#bound();
    this.#shared.enforce();
    this.#changed();
  }

  /** The chunk for the next entry. */
  #chunk(): EventChunk {
    const last = this.#chunks.at(-1);
    if (last && !last.full) return last;
    last?.seal();
    const next = this.#spare?.reuse(this.#end) ?? new EventChunk(this.#end, last);
    this.#spare = null;
    this.#chunks.push(next);
    return next;
  }

  /** The last event stays, however large it is. */
  #bound(): void {
    const { events, bytes } = this.#bounds;
    while (this.#end - this.#first > events || (this.#bytes > bytes && this.#end - this.#first > 1))
      this.#dropFirst();
  }

  #dropFirst(): void {
    if (this.#forgetFirst() === 'event') this.#dropped++;
  }

  #forgetFirst(): 'event' | 'marker' {
    const seq = this.#first++;
    const [chunk] = this.#chunks;
    if (!chunk) return 'marker';
    const index = seq - chunk.first;
    const kind = chunk.what(index) === place.marker ? 'marker' : 'event';
    this.#bytes -= chunk.size(index);
    if (index + 1 === chunk.count) {
      this.#chunks.shift();
      if (chunk.lent === 0) this.#spare = chunk;
    }
    return kind;
  }

  /** The index of the last chunk that begins at or before `seq`. */
  #chunkOf(seq: number): number {
    let low = 0;
    let high = this.#chunks.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      if ((this.#chunks[middle]?.first ?? Infinity) <= seq) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  #changed(): void {
    this.#listeners.emit();
  }
}

function entryAt(chunk: EventChunk, index: number): Entry {
  return { chunk, index, marker: chunk.marker(index) };
}

/** Takes each chunk out of `chunks` when it gets there, which frees it afterwards. */
function* entriesIn(
  chunks: EventChunk[],
  from: number,
  to: number,
  done?: (chunk: EventChunk) => void,
): Generator<Entry, void> {
  for (let chunk = chunks.shift(); chunk; chunk = chunks.shift()) {
    const end = Math.min(chunk.count, to - chunk.first);
    for (let index = Math.max(0, from - chunk.first); index < end; index++) yield entryAt(chunk, index);
    done?.(chunk);
  }
}
