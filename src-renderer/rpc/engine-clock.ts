let aheadMs = 0;

/** The engine's time of day, in milliseconds since 1970. Compare the engine's times with this, because the page may run on another machine. */
export function engineNow(): number {
  return Date.now() + aheadMs;
}

/** Corrects the estimate after a call that took `tookMs`, during which the engine's clock read `told`. It moves only as far as it must. */
export function setEngineClock(told: number, tookMs: number): void {
  const min = told - Date.now();
  aheadMs = Math.min(Math.max(aheadMs, min), min + Math.ceil(tookMs) + 1);
}
