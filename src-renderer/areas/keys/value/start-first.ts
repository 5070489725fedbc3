import type { KeyValue } from '@shared/contract/keys';
import type { ValueStart } from '@shared/contract/values';
import { afterDrawing } from '../../../rpc/batch';
import { engine } from '../../../rpc/engine';

/** A key of whose value only the start has arrived. */
export interface Arriving {
  readonly of: Omit<KeyValue, 'value'>;
  readonly start: ValueStart;
  /** Of the stored value. Bytes. */
  readonly size: number;
}

type Get = typeof engine.keys.get;

/** As `keys.get`, it resolves with the whole value. Before that, `show` may get the start of a large one. */
export async function getStartFirst(
  wanted: Parameters<Get>[0],
  show: (arriving: Arriving) => void,
  signal: AbortSignal,
): Promise<Awaited<ReturnType<Get>>> {
  const { deferred, ...read } = await engine.keys.get({ ...wanted, startFirst: true }, { signal });
  if (!deferred || !read.current) return read;
  const { ticket, start, size } = deferred;
  show({ of: read.current, start, size });
  // The rest would hold up the start. It is not fetched for a user who has moved on by then.
  await afterDrawing();
  const whole = await engine.values.whole({ ticket }, { signal });
  if (!whole) return engine.keys.get({ ...wanted, unasked: true }, { signal });
  const { value, ...ahead } = whole;
  return { ...read, ...ahead, current: { ...read.current, value } };
}
