/** Milliseconds. */
const MAX_DRIFT_MS = 20;

let origin = performance.timeOrigin;

/** As `Date.now`, with fractions. The monotonic clock alone would fall behind while the machine sleeps. */
export function now(): number {
  const [elapsed, date] = [performance.now(), Date.now()];
  if (Math.abs(origin + elapsed - date) > MAX_DRIFT_MS) origin = date - elapsed;
  return origin + elapsed;
}
