import type { ValuePreview } from '@shared/contract/values';
import type { EventPreviews } from '@shared/contract/watch';
import type { Entry } from './event-log';
import { changeAt } from './rows';

type Preview = (pair: { readonly key: Buffer; readonly value: Buffer }) => Promise<ValuePreview | null>;

/** The previews of an event's values. A marker has none. */
export async function previewsOf(entry: Entry | null, preview: Preview): Promise<EventPreviews> {
  if (!entry || entry.marker) return { value: null, previous: null };
  const { chunk, index } = entry;
  // Copies, because the log reuses its memory.
  const of = (value: Uint8Array) =>
    preview({ key: Buffer.from(chunk.key(index)), value: Buffer.from(value) });
  const [value, previous] = await Promise.all([
    changeAt(chunk.what(index)) === 'deleted' ? null : of(chunk.value(index)),
    chunk.previousRevision(index) === null ? null : of(chunk.previous(index)),
  ]);
  return { value, previous };
}
