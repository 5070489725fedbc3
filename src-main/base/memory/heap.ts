import { constants, type PerformanceEntry, PerformanceObserver } from 'node:perf_hooks';
import { setFlagsFromString } from 'node:v8';
import { type Disposable, toDisposable } from '../lifecycle';

/** A full collection that follows another within this time shows that the heap needs more room. Milliseconds. */
const BUSY_MS = 5000;

/**
 * Makes V8 collect once the heap of a thread has grown by 30 %. By default it waits for up to 300 %, and the process keeps
 * those pages: 50 MB after a minute of failovers.
 *
 * Buffers count as growth, so a busy watch would cause two full collections a second. A collection that comes soon after
 * the last one therefore allows 100 %.
 */
export function limitHeapGrowth(): Disposable {
  allowGrowth(30);
  const calm = setTimeout(() => allowGrowth(30), BUSY_MS).unref();
  const collections = new PerformanceObserver((list) => {
    if (!list.getEntries().some(isFull)) return;
    allowGrowth(100);
    calm.refresh();
  });
  collections.observe({ type: 'gc' });
  return toDisposable(() => {
    collections.disconnect();
    clearTimeout(calm);
  });
}

/** Holds from the next full collection on, which reads the flag to set the limit for the one after it. */
function allowGrowth(percent: number): void {
  setFlagsFromString(`--heap-growing-percent=${percent}`);
}

function isFull({ detail }: PerformanceEntry & { detail?: { kind: number } }): boolean {
  return detail?.kind === constants.NODE_PERFORMANCE_GC_MAJOR;
}
