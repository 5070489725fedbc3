/** An exponentially weighted estimate of a job's rate. Times are milliseconds on a monotonic clock. */
export interface RateEstimate {
  /** When counting began. */
  readonly since: number;
  /** When the latest count was taken. */
  readonly at: number;
  readonly done: number;
  /** When it last grew. */
  readonly grewAt: number;
  /** Weighted sum of units a millisecond, the latest weighing most; the weights add up to `weight`. */
  readonly mean: number;
  readonly weight: number;
}

/** The time constant of the average: short enough to follow a change, long enough for a steady figure. */
const MEMORY_MS = 3000;
/** The first chunks come from buffers and say nothing about the pace. */
const TOO_SOON_MS = 500;
/** Work that has not grown for this long stands still. */
const STILL_MS = 10_000;

/** Starts counting, with nothing known about the time before. */
export function beginEstimate(at: number, done: number): RateEstimate {
  return { since: at, at, done, grewAt: at, mean: 0, weight: 0 };
}

/** Adds a sample. A smaller count means that the work has restarted, which resets the estimate. */
export function nextEstimate(estimate: RateEstimate, at: number, done: number): RateEstimate {
  if (done < estimate.done) return beginEstimate(at, done);
  const passed = at - estimate.at;
  // Growth within the same instant is counted with the next one.
  if (passed <= 0) return estimate;
  const kept = Math.exp(-passed / MEMORY_MS);
  const grew = done - estimate.done;
  return {
    since: estimate.since,
    at,
    done,
    grewAt: grew > 0 ? at : estimate.grewAt,
    mean: estimate.mean * kept + (grew / passed) * (1 - kept),
    weight: estimate.weight * kept + (1 - kept),
  };
}

/** Units a second; null while it is too soon to tell, 0 when the work stands still. */
export function rateOf({ since, at, grewAt, mean, weight }: RateEstimate): number | null {
  if (at - since < TOO_SOON_MS) return null;
  return at - grewAt >= STILL_MS ? 0 : (mean / weight) * 1000;
}

/** Milliseconds until `total` at that rate; null when the total or the rate is unknown, or nothing moves. */
export function leftMsOf(done: number, total: number | null, rate: number | null): number | null {
  if (total === null) return null;
  if (done >= total) return 0;
  return rate === null || rate === 0 ? null : Math.round(((total - done) / rate) * 1000);
}
