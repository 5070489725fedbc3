import { Slices } from './slices';

const waiting: (() => void)[] = [];
const slices = new Slices((deadline) => {
  do waiting.shift()?.();
  while (waiting.length > 0 && performance.now() < deadline);
  return waiting.length === 0;
});

/**
 * Runs work that cannot be sliced in a later turn of the event loop, after all that was handed in before. However much of it comes at
 * once, only one piece overruns a slice. `work` must not throw.
 */
export function inTurn(work: () => void): void {
  waiting.push(work);
  slices.start();
}
