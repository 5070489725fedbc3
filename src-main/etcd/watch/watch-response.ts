import { truncated } from '../../base/bytes/truncate';
import { MalformedMessage, Fields } from '../fields';
import { Watch } from '../gen/watch_pb';
import { MAX_OTHER_FIELDS } from '../limits';
import { decodedHeader, undecoded } from '../client/answer';
import { EventRun, EVENTS } from './event-run';

/**
 * The call of a watch, whose responses `readResponse` reads: the general decoder took 8 µs for an event with its
 * previous value, which was a fifth of what a busy watch costs the engine, and a revision of 300,000 events blocked the
 * event loop for a second.
 */
export const watchCall = { ...Watch.method.watch, output: undecoded() };

/** A decoded watch response. */
export interface WatchAnswer {
  /** The revision in the header: what the member has reached, or 0. */
  readonly revision: bigint;
  /** The cluster in the header; 0 when it has none. */
  readonly clusterId: bigint;
  /** Whether it answers a progress request, and so belongs to no single watch. */
  readonly isRequested: boolean;
  readonly created: boolean;
  readonly canceled: boolean;
  readonly compactRevision: bigint;
  readonly cancelReason: string;
  /** Whether the events of the last revision go on in the next response. */
  readonly fragment: boolean;
  /** null for none. */
  readonly events: EventRun | null;
}

const NO_WATCH = -1n;
const text = new TextDecoder();
/** More than is shown of a reason. Decoding all of 200 MB would block the event loop for seconds. */
const REASON_BYTES = 2048;

/** Reads a response, and yields after every few events so that the caller can pause. Throws MalformedMessage. */
export function* readResponse(bytes: Uint8Array): Generator<'long', WatchAnswer> {
  let revision = 0n;
  let clusterId = 0n;
  let compactRevision = 0n;
  let isRequested = false;
  let created = false;
  let canceled = false;
  let fragment = false;
  let cancelReason = '';
  const fields = new Fields(bytes, 0, bytes.length);
  let events: EventRun | null = null;
  let others = 0;
  for (let start = 0; fields.next(); start = fields.end) {
    if (fields.no !== EVENTS && ++others > MAX_OTHER_FIELDS) throw new MalformedMessage('too-many-fields');
    switch (fields.no) {
      case 1:
        ({ revision, clusterId } = decodedHeader(fields.view()));
        break;
      case 2:
        isRequested = fields.int64 === NO_WATCH;
        break;
      case 3:
        created = fields.flag;
        break;
      case 4:
        canceled = fields.flag;
        break;
      case 5:
        compactRevision = fields.int64;
        break;
      case 6:
        cancelReason = truncated(text.decode(fields.view().subarray(0, REASON_BYTES)));
        break;
      case 7:
        fragment = fields.flag;
        break;
      case EVENTS:
        events ??= new EventRun(bytes, start);
        events.addFrom(fields, start);
        yield 'long';
    }
  }
  return {
    revision,
    clusterId,
    isRequested,
    created,
    canceled,
    compactRevision,
    cancelReason,
    fragment,
    events,
  };
}
