import { pause } from '../../src-main/base/live';
import { until } from './until';

/**
 * How often something is tried in `ms`, by the growth of `count`. It waits for at least three tries, and scales the result
 * to `ms` when a slow machine needs longer. Throws as `until` does when the tries stop.
 */
export async function triesIn(ms: number, count: () => number | undefined): Promise<number> {
  const [startedAt, before] = [performance.now(), count() ?? 0];
  const tries = () => (count() ?? 0) - before;
  await pause(ms);
  await until('it is tried again and again', () => tries() >= 3);
  // A timer can end a fraction of a millisecond early, which must not add to the count.
  return tries() * Math.min(1, ms / (performance.now() - startedAt));
}
