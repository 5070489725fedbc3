import { MalformedMessage, Fields } from '../fields';
import { type Event, Event_EventType, type KeyValue } from '../gen/mvcc_pb';
import { decodeKeyValue } from '../key-value';
import { MAX_OTHER_FIELDS } from '../limits';

/** The field number of the events in a response of a watch. */
export const EVENTS = 11;

/** The byte that each of them begins with. */
const EVENT_TAG = (EVENTS << 3) | 2;

/**
 * How many events are handled in one go, and with how many bytes. That takes about a millisecond, which may come on top of a slice.
 * A larger run is decoded again on delivery, because decoded events take over ten times the memory of their bytes.
 */
const BATCH = { events: 256, bytes: 2 ** 20 };

/** How many events are read before the reader may pause. */
const READ_AT_ONCE = 64;

/** Events of a response, at least one. */
export class EventRun {
  /** The revisions of its first and its last event. */
  first = 0n;
  last = 0n;
  readonly #bytes: Uint8Array;
  readonly #start: number;
  #end: number;
  /** Where the events of the last revision begin, and how many events come before them. */
  #lastStart: number;
  #lastAt = 0;
  #count = 0;
  /** The last revision but one. */
  #previous = 0n;
  /** The decoded events; null when there are too many to keep. */
  #kept: Event[] | null = [];

  /** `start` is where its first field begins in the bytes. */
  constructor(bytes: Uint8Array, start: number) {
    this.#bytes = bytes;
    this.#start = start;
    this.#lastStart = start;
    this.#end = start;
  }

  /** Adds the event in the current field, which begins at `start`, and some of those that follow. Throws MalformedMessage. */
  addFrom(fields: Fields, start: number): void {
    this.#add(fields, start);
    for (let count = 1; count < READ_AT_ONCE && this.#bytes[fields.end] === EVENT_TAG; count++) {
      fields.next();
      this.#add(fields, this.#end);
    }
  }

  #add(field: Fields, start: number): void {
    const event = decodeEvent(field);
    const revision = event.kv?.modRevision ?? 0n;
    if (this.#count === 0) this.first = revision;
    else if (revision !== this.last) {
      this.#previous = this.last;
      this.#lastStart = start;
      this.#lastAt = this.#count;
    }
    this.last = revision;
    this.#end = field.end;
    this.#count++;
    if (this.#kept && this.#kept.push(event) > BATCH.events) this.#kept = null;
  }

  /** Bytes of the response, which stays in memory as long as these events. */
  get size(): number {
    return this.#bytes.length;
  }

  /** The events before its last revision; null for none. */
  get before(): EventRun | null {
    if (this.#lastAt === 0) return null;
    const run = new EventRun(this.#bytes, this.#start);
    run.#end = this.#lastStart;
    run.#kept = this.#kept?.slice(0, this.#lastAt) ?? null;
    run.first = this.first;
    run.last = this.#previous;
    return run;
  }

  /** The events of its last revision. */
  get ofLast(): EventRun {
    const run = new EventRun(this.#bytes, this.#lastStart);
    run.#end = this.#end;
    run.#kept = this.#kept?.slice(this.#lastAt) ?? null;
    run.first = run.last = this.last;
    return run;
  }

  /** Its events, a batch at a time. Keys and values are views on the response. */
  batches(): Iterable<Event[]> {
    return this.#kept && this.#end - this.#start <= BATCH.bytes ? [this.#kept] : this.#decoded();
  }

  *#decoded(): Generator<Event[], void> {
    const fields = new Fields(this.#bytes, this.#start, this.#end);
    while (fields.end < this.#end) yield decodeBatch(fields);
  }
}

function decodeBatch(fields: Fields): Event[] {
  const events: Event[] = [];
  const full = fields.end + BATCH.bytes;
  while (events.length < BATCH.events && fields.end <= full && fields.next())
    if (fields.no === EVENTS) events.push(decodeEvent(fields));
  return events;
}

function decodeEvent(at: Fields): Event {
  const fields = at.inside();
  let type = Event_EventType.PUT;
  let kv: KeyValue | undefined;
  let prevKv: KeyValue | undefined;
  for (let count = 0; fields.next(); count++) {
    const isRepeated = (fields.no === 2 && kv !== undefined) || (fields.no === 3 && prevKv !== undefined);
    if (count === MAX_OTHER_FIELDS || isRepeated) throw new MalformedMessage('too-many-fields');
    if (fields.no === 1) type = fields.flag ? Event_EventType.DELETE : Event_EventType.PUT;
    else if (fields.no === 2) kv = decodeKeyValue(fields);
    else if (fields.no === 3) prevKv = decodeKeyValue(fields);
  }
  // Every event has its key.
  if (!kv || kv.key.length === 0) throw new MalformedMessage('no-key');
  return { $typeName: 'mvccpb.Event', type, kv, prevKv };
}
