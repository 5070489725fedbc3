import { setFlagsFromString } from 'node:v8';

/**
 * Makes V8 collect once the heap of a thread has grown by 30 %. By default it waits for up to 300 %, and the process keeps
 * those pages: 50 MB after a minute of failovers. V8 reads this flag after each collection, so it can be set while running.
 */
export function limitHeapGrowth(): void {
  setFlagsFromString('--heap-growing-percent=30');
}
