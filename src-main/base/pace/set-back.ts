/** A larger difference between two times means that a clock was set. Microseconds. */
export const CLOCK_STEP = 1e6;

/**
 * How far the time of day was set back while the app ran. Times from before are moved back by as much, so that they keep their order
 * and their distances. A step forward moves nothing, because it looks the same as a machine that slept.
 */
class SetBack {
  /** As of the last `look`. Microseconds. */
  total = 0;
  /** The steps forward, as of the last `look`. Microseconds. */
  #forward = 0;
  /** How far the time of day was ahead of the steady clock at the last look. Milliseconds. */
  #ahead = { least: -Infinity, most: Infinity };
  #lastWall = Date.now();
  #jumps: readonly number[] = [];

  /** For each step forward, the earliest time that the clock can have jumped to. These move back with the clock. Microseconds. */
  get jumps(): readonly number[] {
    return this.#jumps.map((at) => at - this.total);
  }

  /** How far the time of day has fallen behind the steady clock, by steps in both directions. Microseconds. */
  lag(): number {
    return this.look() - this.#forward;
  }

  /** Compares the two clocks, and returns `total`. */
  look(): number {
    // The process may be held up between two readings, which must not count as a step.
    const [before, wall, after] = [performance.now(), Date.now(), performance.now()];
    const ahead = { least: wall - after, most: wall - before };
    this.total += stepOf(this.#ahead.least - ahead.most);
    const forward = stepOf(ahead.least - this.#ahead.most);
    if (forward > 0) this.#jumps = [...this.#jumps, this.#lastWall * 1000 + forward + this.total];
    this.#forward += forward;
    this.#ahead = ahead;
    this.#lastWall = wall;
    return this.total;
  }
}

/** Takes milliseconds, and returns microseconds: 0 unless that is a step. */
function stepOf(ms: number): number {
  return ms * 1000 > CLOCK_STEP ? Math.round(ms * 1000) : 0;
}

/** All logs and timelines share it, so that they move by the same amount. */
export const setBack = new SetBack();
