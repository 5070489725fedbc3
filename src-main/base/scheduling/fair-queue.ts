import { Slices } from './slices';

/** The queue of each owner, in round-robin order. */
const waiting = new Map<object, (() => void)[]>();
const slices = new Slices((deadline) => {
  for (const [owner, queue] of waiting) {
    const work = queue.shift();
    waiting.delete(owner);
    if (queue.length > 0) waiting.set(owner, queue);
    work?.();
    if (performance.now() >= deadline) break;
  }
  return waiting.size === 0;
});

/**
 * Queues work that cannot be sliced for a later turn of the event loop. At most one piece overruns each slice. Owners
 * are served round-robin, so a busy one delays another by one piece at most. `work` must not throw.
 */
export function enqueueFairly(owner: object, work: () => void): void {
  const queue = waiting.get(owner) ?? [];
  queue.push(work);
  waiting.set(owner, queue);
  slices.start();
}
