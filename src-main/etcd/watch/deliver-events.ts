import { type Event, Event_EventType } from '../gen/mvcc_pb';
import type { EtcdClient } from '../client/client';
import { isWithin } from '../ranges';
import type { Completed, EventAssembler } from './event-assembler';

/**
 * How many events a listener gets in one call, and with how many bytes of keys and values, until it is full. It takes them in about
 * a millisecond, which may come on top of a slice.
 */
const BATCH_EVENTS = 256;
const BATCH_BYTES = 2 ** 20;

/** The watch whose events are delivered. */
interface Receiver {
  readonly client: EtcdClient;
  readonly assembler: EventAssembler;
  readonly range: {
    readonly key: Uint8Array;
    readonly rangeEnd?: Uint8Array;
    readonly filters?: readonly unknown[];
  };
  readonly take: (events: readonly Event[]) => void;
}

/** Delivers the events that a response completes, in batches, and notes the last one as a landmark. */
export function* deliverEvents(
  completed: Completed | null,
  { client, assembler, range, take }: Receiver,
): Generator<'long' | undefined, void> {
  const last = completed?.runs.at(-1)?.last;
  if (!completed || last === undefined) return;
  const { lineage } = client;
  const asked = lineage.ask();
  lineage.reached(last);
  const from = assembler.next;
  const { key, rangeEnd = new Uint8Array(0) } = range;
  let batch: Event[] = [];
  let bytes = 0;
  const give = (next: bigint) => {
    assembler.markDelivered(next);
    if (batch.length > 0) take(batch);
    [batch, bytes] = [[], 0];
  };
  for (const run of completed.runs) {
    for (const event of run) {
      yield;
      if (client.disposed) return;
      const revision = event.kv?.modRevision ?? 0n;
      if (revision < from) continue;
      // `ownEnd` can widen the range.
      if (event.kv && !isWithin(event.kv.key, key, rangeEnd)) continue;
      // The event's own revision may have begun in this batch.
      if (batch.length === BATCH_EVENTS || bytes > BATCH_BYTES) {
        give(batch.at(-1)?.kv?.modRevision ?? from);
        yield 'long';
      }
      batch.push(event);
      bytes +=
        (event.kv?.key.length ?? 0) + (event.kv?.value.length ?? 0) + (event.prevKv?.value.length ?? 0);
    }
  }
  if (client.disposed) return;
  // Only the last event is sure to hold: a transaction can delete what it has put, and a filter would hide that.
  const { type, kv } = batch.at(-1) ?? {};
  const kind = type === Event_EventType.PUT ? 'put' : 'delete';
  if (kv && !range.filters?.length)
    lineage.saw(asked, { kind, key: kv.key, modRevision: kv.modRevision, value: kv.value });
  give(completed.next);
}
