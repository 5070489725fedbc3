import type { FailureValue } from '@shared/contract/base/failures';
import { STEP_MS, STEPS, type WorkloadFigures } from '@shared/contract/workload';
import { Latencies } from './latencies';
import { OutageTimer } from './outage-timer';

interface Step {
  acknowledged: number;
  failed: number;
}

/** Counts the outcomes of a workload's operations. Times are milliseconds since its start. */
export class Tally {
  readonly #steps: Step[] = [{ acknowledged: 0, failed: 0 }];
  readonly #failures = new Map<string, { count: number; last: FailureValue }>();
  readonly #latencies = new Latencies();
  readonly #silence = new OutageTimer();
  #step = 0;
  #acknowledged = 0;
  #failed = 0;
  #unknown = 0;
  #revision = 0n;

  /** An operation was due. */
  asked(dueAt: number): void {
    this.#silence.asked(dueAt);
  }

  /** `revision` is that of a write; 0 for a read. */
  acknowledged(at: number, dueAt: number, revision: bigint): void {
    this.#stepAt(at).acknowledged++;
    this.#acknowledged++;
    this.#silence.acknowledged(at);
    this.#latencies.record(at, at - dueAt);
    if (revision > this.#revision) this.#revision = revision;
  }

  /** `isUnknown` marks a failed write that may still have taken effect. */
  failed(at: number, failure: FailureValue, isUnknown: boolean): void {
    this.#stepAt(at).failed++;
    this.#failed++;
    if (isUnknown) this.#unknown++;
    this.#silence.failed();
    const known = this.#failures.get(failure.code);
    this.#failures.set(failure.code, { count: (known?.count ?? 0) + 1, last: failure });
  }

  figures(at: number): WorkloadFigures {
    this.#stepAt(at);
    const lastSecond = this.#steps.slice(0, -1).slice(-1000 / STEP_MS);
    return {
      elapsedMs: at,
      perSecond: lastSecond.reduce((sum, { acknowledged }) => sum + acknowledged, 0),
      steps: this.#steps.map((step) => ({ ...step })),
      latency: this.#latencies.recent(at),
      wholeLatency: this.#latencies.whole,
      acknowledged: this.#acknowledged,
      failed: this.#failed,
      unknown: this.#unknown,
      failures: [...this.#failures.values()].sort((one, other) => other.count - one.count),
      revision: this.#revision === 0n ? null : String(this.#revision),
      silentMs: this.#silence.nowMs(at),
      longestSilenceMs: this.#silence.maxMs(at),
    };
  }

  /** The step of that time, which is the last one from then on. */
  #stepAt(at: number): Step {
    for (const step = Math.floor(at / STEP_MS); this.#step < step; this.#step++) {
      this.#steps.push({ acknowledged: 0, failed: 0 });
      if (this.#steps.length > STEPS) this.#steps.shift();
    }
    return this.#steps.at(-1) ?? { acknowledged: 0, failed: 0 };
  }
}
