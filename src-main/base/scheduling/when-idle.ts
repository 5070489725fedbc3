import { type Disposable, toDisposable } from '../lifecycle';

/** Below this rate a connection counts as idle. It is a tenth of the narrowest link that must work. Bytes a second. */
const FLOWING = 1000;

/**
 * Calls `listener` after the first period of `periodMs` in which a connection receives almost nothing. `received`
 * returns its total bytes so far.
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
