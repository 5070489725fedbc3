import { type Event, Event_EventType } from '../gen/mvcc_pb';
import type { EtcdClient } from '../client/client';
import { isWithin } from '../ranges';
import type { Completed, EventAssembler } from './event-assembler';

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
): Generator<'long', void> {
  const last = completed?.runs.at(-1)?.last;
  if (!completed || last === undefined) return;
  const { lineage } = client;
  const asked = lineage.ask();
  lineage.reached(last);
  const from = assembler.next;
  const { key, rangeEnd = new Uint8Array(0) } = range;
  // `ownEnd` can widen the range.
  const isWanted = ({ kv }: Event) =>
    kv !== undefined && kv.modRevision >= from && isWithin(kv.key, key, rangeEnd);
  let batch: readonly Event[] = [];
  const give = (next: bigint) => {
    assembler.markDelivered(next);
    if (batch.length > 0) take(batch);
  };
  for (const run of completed.runs) {
    for (const events of run.batches()) {
      if (client.disposed) return;
      const wanted = events.filter(isWanted);
      if (wanted.length > 0) {
        // The revision of the next event may have begun in this batch.
        give(batch.at(-1)?.kv?.modRevision ?? from);
        batch = wanted;
      }
      yield 'long';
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
