import type { JobProgress } from '@shared/contract/jobs';
import type { Disposable } from '../base/lifecycle';
import { beginEstimate, nextEstimate, leftMsOf, type RateEstimate, rateOf } from './rate-estimate';

/** How far the work has come; `total` is null when it is unknown. */
export type Count = Pick<JobProgress, 'done' | 'total' | 'unit'>;

/** Progress is reported at most this often: nobody can read faster. */
const REPORT_EVERY_MS = 100;
/** While nothing moves, the falling rate is reported this often. */
const STALLED_MS = 1000;

/** Turns a job's counts, however often they come, into progress with a rate. */
export class ProgressMeter implements Disposable {
  #count: Count | null = null;
  #estimate: RateEstimate | null = null;
  #progress: JobProgress | null = null;
  #told = false;
  #toldAt = Number.NEGATIVE_INFINITY;
  #timer: NodeJS.Timeout | null = null;

  /** `tell` is called when `progress` has changed; `clock` never goes back, milliseconds. */
  constructor(
    private readonly clock: () => number,
    private readonly tell: () => void,
  ) {}

  /** The progress last reported; null when nothing is measured. */
  get progress(): JobProgress | null {
    return this.#progress;
  }

  /** Pass null when there is nothing left to measure. A count in another unit starts over. */
  set(count: Count | null): void {
    if (this.#count?.unit !== count?.unit) {
      this.#estimate = count && beginEstimate(this.clock(), count.done);
      this.#toldAt = Number.NEGATIVE_INFINITY;
    }
    this.#count = count;
    this.#told = false;
    this.#timer ??= setInterval(() => this.#tick(), REPORT_EVERY_MS);
    if (this.clock() - this.#toldAt >= REPORT_EVERY_MS) this.#measure();
  }

  /** Keeps the last count, without a rate. */
  dispose(): void {
    if (this.#timer) clearInterval(this.#timer);
    this.#progress = this.#count && { ...this.#count, rate: null, leftMs: null };
  }

  #tick(): void {
    const isFalling = this.#progress?.rate !== 0 && this.clock() - this.#toldAt >= STALLED_MS;
    if (!this.#told || isFalling) this.#measure();
  }

  #measure(): void {
    this.#toldAt = this.clock();
    this.#told = true;
    this.#progress = this.#count && this.#measured(this.#count);
    this.tell();
  }

  #measured(count: Count): JobProgress {
    this.#estimate = nextEstimate(
      this.#estimate ?? beginEstimate(this.#toldAt, count.done),
      this.#toldAt,
      count.done,
    );
    const rate = rateOf(this.#estimate);
    return { ...count, rate, leftMs: leftMsOf(count.done, count.total, rate) };
  }
}
