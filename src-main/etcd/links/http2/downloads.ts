import { type Disposable, toDisposable } from '../../../base/lifecycle';

/** Below this rate a connection counts as idle. It is a tenth of the narrowest link that must work. Bytes a second. */
const FLOWING = 1000;

/** How long a stretched call may take in all. etcd's largest value by default, 1.5 MiB, takes 157 s at 10 kB a second. Milliseconds. */
export const STRETCHED_MS = 180_000;

/**
 * Calls `listener` after the first period of `periodMs` in which a connection has brought next to nothing. `received` counts the
 * bytes of all its calls, because on a narrow link an answer also waits behind the others.
 */
export function whenIdle(received: () => number, periodMs: number, listener: () => void): Disposable {
  let before = received();
  const timer = setInterval(() => {
    const brought = received() - before;
    before += brought;
    if (brought >= (FLOWING * periodMs) / 1000) return;
    clearInterval(timer);
    listener();
  }, periodMs);
  return toDisposable(() => clearInterval(timer));
}
