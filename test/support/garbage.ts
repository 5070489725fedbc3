import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { until } from './until';

setFlagsFromString('--expose-gc');

/** Runs a full garbage collection. */
export const collect = runInNewContext('gc') as () => void;

/** Collects garbage until the target is gone; fails when something keeps it. */
export async function untilFreed(target: WeakRef<object>): Promise<void> {
  const isFreed = () => {
    collect();
    return target.deref() === undefined;
  };
  await until('it is freed', isFreed, { deadlineMs: 10_000 });
}
