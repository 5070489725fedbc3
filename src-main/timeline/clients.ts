import { type ClientNews, type ClientSample, type Period, SAMPLE } from '@shared/contract/moments';
import type { ClientBar, Frame } from '@shared/contract/timeline';
import { countUpTo, insert } from './in-order';

/** Samples that are kept: two workloads of an hour. */
const CAPACITY = 72_000;
/** Pixels of a bar, at least. */
const BAR = 2;

/** What the clients of a cluster's workloads saw over time. */
export class Clients implements ClientNews {
  readonly samples: ClientSample[] = [];
  readonly outages: Period[] = [];

  /** A sample or an outage replaces one that began at the same time. Keeps only the latest, however many a recording has. */
  add({ samples, outages }: ClientNews): void {
    for (const sample of samples.slice(-CAPACITY)) {
      const index = countUpTo(this.samples, sample.at) - 1;
      if (this.samples[index]?.at === sample.at) this.samples[index] = sample;
      else insert(this.samples, sample);
    }
    for (const outage of outages.slice(-CAPACITY)) {
      if (this.outages.at(-1)?.from === outage.from) this.outages.pop();
      this.outages.push(outage);
    }
    for (const kept of [this.samples, this.outages])
      if (kept.length > CAPACITY) kept.splice(0, CAPACITY / 10);
  }

  /** Moves all times back by `step`, in microseconds. */
  moveBack(step: number): void {
    this.add(earlier({ samples: this.samples.splice(0), outages: this.outages.splice(0) }, step));
  }

  /** Null when no workload ever ran. */
  bars({ from, to, pixels }: Frame): ClientBar[] | null {
    if (this.samples.length === 0) return null;
    const width = Math.max(1, Math.ceil(((to - from) * BAR) / pixels / SAMPLE)) * SAMPLE;
    const groups = new Map<number, ClientSample[]>();
    for (const sample of this.#within({ from, to })) {
      const place = Math.floor(sample.at / width);
      const group = groups.get(place);
      if (group) group.push(sample);
      else groups.set(place, [sample]);
    }
    return [...groups.values()].map(barOf);
  }

  /** The longest outage that touches a period, and the failures up to its end; null when no workload ran then. */
  during({ from, to }: Period): { readonly outage: Period | null; readonly failed: number } | null {
    const [outage = null] = this.outages
      .filter((each) => each.to >= from && each.from <= to)
      .sort((one, other) => other.to - other.from - (one.to - one.from));
    const samples = this.#within({ from, to: Math.max(to, outage?.to ?? to) });
    return samples.length === 0 ? null : { outage, failed: sum(samples, 'failed') };
  }

  #within({ from, to }: Period): readonly ClientSample[] {
    return this.samples.slice(countUpTo(this.samples, from - SAMPLE), countUpTo(this.samples, to));
  }
}

/** The same news, `step` microseconds earlier. */
export function earlier({ samples, outages }: ClientNews, step: number): ClientNews {
  return {
    samples: samples.map((sample) => ({ ...sample, at: sample.at - step })),
    outages: outages.map(({ from, to }) => ({ from: from - step, to: to - step })),
  };
}

function barOf(samples: readonly ClientSample[]): ClientBar {
  const [from, to] = [samples[0]?.at ?? 0, (samples.at(-1)?.at ?? 0) + SAMPLE];
  const seconds = (to - from) / 1e6;
  const latencies = samples.flatMap(({ latency }) => latency ?? []);
  const worst = (figure: 'p50' | 'p99') => latencies.reduce((max, each) => Math.max(max, each[figure]), 0);
  return {
    from,
    to,
    writesPerSecond: sum(samples, 'writes') / seconds,
    failedPerSecond: sum(samples, 'failed') / seconds,
    latency: latencies.length === 0 ? null : { p50: worst('p50'), p99: worst('p99') },
  };
}

function sum(samples: readonly ClientSample[], figure: 'writes' | 'failed'): number {
  return samples.reduce((total, sample) => total + sample[figure], 0);
}
