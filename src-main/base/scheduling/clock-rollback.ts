/** A larger difference between two times means that a clock was set. Microseconds. */
export const CLOCK_STEP = 1e6;

/**
 * Tracks how far the wall clock was set back while the app ran. Earlier timestamps are shifted by the same amount,
 * which keeps their order and spacing. A forward step shifts nothing, because it looks the same as a machine that
 * slept.
 */
class ClockRollback {
  /** As of the last `look`. Microseconds. */
  total = 0;
  /** The steps forward, as of the last `look`. Microseconds. */
  #forward = 0;
  /** The wall clock minus the monotonic clock at the last `look`, as a range. Milliseconds. */
  #ahead = { min: -Infinity, max: Infinity };
  #lastWall = Date.now();
  #jumps: readonly number[] = [];

  /** For each step forward, the earliest time that the clock can have jumped to. These move back with the clock. Microseconds. */
  get jumps(): readonly number[] {
    return this.#jumps.map((at) => at - this.total);
  }

  /**
   * The net amount by which steps in both directions have put the wall clock behind the monotonic clock. Microseconds.
   */
  lag(): number {
    return this.look() - this.#forward;
  }

  /** Compares the two clocks, and returns `total`. */
  look(): number {
    // The process may be held up between two readings, which must not count as a step.
    const [before, wall, after] = [performance.now(), Date.now(), performance.now()];
    const ahead = { min: wall - after, max: wall - before };
    this.total += stepOf(this.#ahead.min - ahead.max);
    const forward = stepOf(ahead.min - this.#ahead.max);
    if (forward > 0) this.#jumps = [...this.#jumps, this.#lastWall * 1000 + forward + this.total];
    this.#forward += forward;
    this.#ahead = ahead;
    this.#lastWall = wall;
    return this.total;
  }
}

/** Converts milliseconds to microseconds; 0 when the difference is too small to be a clock step. */
function stepOf(ms: number): number {
  return ms * 1000 > CLOCK_STEP ? Math.round(ms * 1000) : 0;
}

/** All logs and timelines share it, so that they move by the same amount. */
export const clockRollback = new ClockRollback();
