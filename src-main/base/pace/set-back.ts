/** A larger difference between two times means that a clock was set. Microseconds. */
export const CLOCK_STEP = 1e6;

/**
 * How far the time of day was set back while the app ran. Times from before are moved back by as much, so that they keep their order
 * and their distances. A step forward is not counted, because it looks the same as a machine that slept.
 */
class SetBack {
  /** As of the last `look`. Microseconds. */
  total = 0;
  /** How far the time of day was ahead of the steady clock at the last look, at least. Milliseconds. */
  #ahead = -Infinity;

  /** Compares the two clocks, and returns `total`. */
  look(): number {
    // The process may be held up between two readings, which must not count as a step.
    const [before, wall, after] = [performance.now(), Date.now(), performance.now()];
    const step = Math.round((this.#ahead - (wall - before)) * 1000);
    if (step > CLOCK_STEP) this.total += step;
    this.#ahead = wall - after;
    return this.total;
  }
}

/** All logs and timelines share it, so that they move by the same amount. */
export const setBack = new SetBack();
