import { setImmediate } from 'node:timers/promises';

/**
 * Gives the items of a generator, and has it work on the next one while the caller uses the last. The generator's
 * signal also aborts when the caller stops early.
 */
export async function* readAhead<T>(
  signal: AbortSignal,
  start: (signal: AbortSignal) => AsyncGenerator<T, void, void>,
): AsyncGenerator<T, void, void> {
  const stop = new AbortController();
  const items = start(AbortSignal.any([signal, stop.signal]));
  try {
    for (let item = await items.next(); item.done !== true;) {
      const next = items.next();
      // A failure is thrown when it is that item's turn.
      next.catch(() => undefined);
      // Lets the generator send its request before the caller occupies the thread.
      await setImmediate();
      yield item.value;
      item = await next;
    }
  } finally {
    stop.abort();
    await items.return();
  }
}
