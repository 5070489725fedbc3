import type { Growth } from '@shared/contract/storage';

const HOUR_MS = 3_600_000;
const EVERY_MS = 10_000;
/** A shorter trend would be that of a single write. */
const MIN_SPAN_MS = 60_000;

/** The sizes of one database in the last hour, since it last shrank. etcd's own alert also follows the size, not the bytes in use. */
export class SizeTrend {
  #samples: { readonly at: number; readonly size: number }[] = [];

  /** `at` is in milliseconds since 1970. Keeps one size in 10 s. */
  note(at: number, size: number): void {
    const last = this.#samples.at(-1);
    if (last && (size < last.size || at < last.at)) this.#samples = [];
    else if (last && at - last.at < EVERY_MS) return;
    this.#samples = [...this.#samples.filter((each) => at - each.at <= HOUR_MS), { at, size }];
  }

  copy(): SizeTrend {
    const copy = new SizeTrend();
    copy.#samples = [...this.#samples];
    return copy;
  }

  /** The slope of the least-squares line, and when it reaches the quota. null for less than a minute of samples. */
  growth(quota: number | null): Growth | null {
    const samples = this.#samples;
    const [first, last] = [samples[0], samples.at(-1)];
    if (!first || !last || last.at - first.at < MIN_SPAN_MS) return null;
    const meanMs = sum(samples.map(({ at }) => at - first.at)) / samples.length;
    const points = samples.map(({ at, size }) => ({ x: at - first.at - meanMs, y: size - first.size }));
    const perMs = sum(points.map(({ x, y }) => x * y)) / sum(points.map(({ x }) => x * x));
    const bytesPerHour = Math.max(0, Math.round(perMs * HOUR_MS));
    const fullInMs =
      quota === null || bytesPerHour === 0 ? null : Math.round(Math.max(0, quota - last.size) / perMs);
    return { bytesPerHour, overMs: last.at - first.at, fullInMs };
  }
}

function sum(values: readonly number[]): number {
  return values.reduce((total, each) => total + each, 0);
}
