import { Slices } from './slices';

/** The work of each owner. The first owner is next. */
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
 * Runs work that cannot be sliced in a later turn of the event loop. However much of it comes at once, only one piece overruns a
 * slice. Owners take turns, so one with much work holds up another by one piece. `work` must not throw.
 */
export function inTurn(owner: object, work: () => void): void {
  const queue = waiting.get(owner) ?? [];
  queue.push(work);
  waiting.set(owner, queue);
  slices.start();
}
