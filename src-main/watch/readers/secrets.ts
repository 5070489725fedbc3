import type { EventFilter } from '@shared/contract/watch';
import { EventLoopYielder } from '../../base/scheduling/slices';
import { maskedValue } from '../../base/secrets/verdict';
import { matcherOf } from '../log/matcher';
import type { Followed } from './backlog';

/** Whether the changes that a filter shows have secrets in their values. Reads the log in slices. */
export async function holdsSecrets(
  { log, decoder }: Pick<Followed, 'log' | 'decoder'>,
  filter: EventFilter,
  signal?: AbortSignal,
): Promise<boolean> {
  const matches = matcherOf(filter, decoder);
  const yielder = new EventLoopYielder();
  for (const entry of log.span(log.first, log.visibleEnd)) {
    if (yielder.isDue) await yielder.yieldNow();
    signal?.throwIfAborted();
    const { chunk, index, marker } = entry;
    if (marker || (matches && !(await matches(entry)))) continue;
    const values = [chunk.value(index), chunk.previous(index)];
    if (values.some((value) => maskedValue(chunk.key(index), value) !== null)) return true;
  }
  return false;
}
