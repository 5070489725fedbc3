import { type ClientNews, type ClientSample, type Period, SAMPLE } from '@shared/contract/moments';
import { OutageTimer } from './outage-timer';

const SAMPLE_MS = SAMPLE / 1000;
/** A failure counts at the time when its operation was due, so a sample can still change for this many more: 10 s. */
const OPEN_SAMPLES = 100;

interface Counted {
  writes: number;
  failed: number;
  readonly latenciesMs: number[];
}

/**
 * What the timeline shows of a workload. Takes milliseconds since the workload's start, and reports microseconds since
 * 1970.
 */
export class Trace {
  readonly #startedAt: number;
  readonly #samples = new Map<number, Counted>();
  readonly #changed = new Set<number>();
  readonly #writes = new OutageTimer();
  #outages: Period[] = [];
  /** Samples that are over and were told. */
  #told = 0;

  /** `startedAt` is milliseconds since 1970. */
  constructor(startedAt: number) {
    this.#startedAt = startedAt;
  }

  writeIsDue(at: number): void {
    this.#writes.asked(at);
  }

  acknowledged(at: number, dueAt: number, isWrite: boolean): void {
    const sample = this.#sampleAt(at);
    sample.latenciesMs.push(at - dueAt);
    if (!isWrite) return;
    sample.writes++;
    this.#noteOutage(at);
    this.#writes.acknowledged(at);
  }

  failed(dueAt: number, isWrite: boolean): void {
    this.#sampleAt(dueAt).failed++;
    if (isWrite) this.#writes.failed();
  }

  /** What is new since the last call: the samples that are over by `at`, and the outages, also one that lasts. */
  take(at: number): ClientNews {
    for (; this.#told < Math.floor(at / SAMPLE_MS); this.#told++) this.#changed.add(this.#told);
    const over = [...this.#changed].filter((index) => index < this.#told);
    const samples = over.map((index) => this.#sample(index));
    this.#changed.clear();
    for (const index of this.#samples.keys())
      if (index < this.#told - OPEN_SAMPLES) this.#samples.delete(index);
    this.#noteOutage(at);
    const outages = this.#outages;
    this.#outages = [];
    return { samples, outages };
  }

  #noteOutage(at: number): void {
    const { since } = this.#writes;
    if (since !== null && at - since >= SAMPLE_MS)
      this.#outages.push({ from: this.#micros(since), to: this.#micros(at) });
  }

  #sampleAt(at: number): Counted {
    const index = Math.max(Math.floor(at / SAMPLE_MS), this.#told - OPEN_SAMPLES);
    const sample = this.#samples.get(index) ?? { writes: 0, failed: 0, latenciesMs: [] };
    this.#samples.set(index, sample);
    this.#changed.add(index);
    return sample;
  }

  #sample(index: number): ClientSample {
    const { writes = 0, failed = 0, latenciesMs = [] } = this.#samples.get(index) ?? {};
    const sorted = Float64Array.from(latenciesMs).sort();
    const percentile = (share: number) =>
      Math.round((sorted[Math.ceil(sorted.length * share) - 1] ?? 0) * 1000);
    const latency = sorted.length === 0 ? null : { p50: percentile(0.5), p99: percentile(0.99) };
    return { at: this.#micros(index * SAMPLE_MS), writes, failed, latency };
  }

  #micros(at: number): number {
    return this.#startedAt * 1000 + Math.round(at * 1000);
  }
}
