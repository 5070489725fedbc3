import type { ProgramCalls } from '@shared/contract/program-drills';
import type { SeenCall } from '../../local/relay/traffic/report';
import type { Bar } from '../report/timeline-svg';

/** Further kinds of failure are counted by their status alone, because a message can hold an ID. */
const MAX_MESSAGES = 50;
const BAR_MS = 250;

/** Counts calls by method, by kind of failure, and over time. It keeps no call. */
export class CallCounts {
  readonly #methods = new Map<string, ProgramCalls['methods'][number]>();
  readonly #failures = new Map<string, ProgramCalls['failures'][number]>();
  readonly #bars = new Map<number, { succeeded: number; failed: number }>();

  get tables(): Pick<ProgramCalls, 'methods' | 'failures'> {
    const total = ({ succeeded, failed }: ProgramCalls['methods'][number]) => succeeded + failed;
    return structuredClone({
      methods: [...this.#methods.values()].sort((one, other) => total(other) - total(one)),
      failures: [...this.#failures.values()].sort((one, other) => other.count - one.count),
    });
  }

  get bars(): Bar[] {
    return [...this.#bars].map(([index, counts]) => ({
      from: index * BAR_MS * 1000,
      to: (index + 1) * BAR_MS * 1000,
      ...counts,
    }));
  }

  add({ method, status, message, startedAt, durationMs }: SeenCall): void {
    const result = status === 0 ? 'succeeded' : 'failed';
    entryOf(this.#methods, method, { method, succeeded: 0, failed: 0 })[result]++;
    entryOf(this.#bars, Math.floor((startedAt + durationMs) / BAR_MS), { succeeded: 0, failed: 0 })[result]++;
    if (status === 0) return;
    const hasRoom = this.#failures.size < MAX_MESSAGES || this.#failures.has(`${status} ${message ?? ''}`);
    const kept = hasRoom ? (message ?? '') : '';
    const failure = entryOf(this.#failures, `${status} ${kept}`, {
      status,
      message: kept,
      methods: [],
      count: 0,
    });
    failure.count++;
    if (!failure.methods.includes(method)) failure.methods.push(method);
  }
}

function entryOf<Key, Value>(map: Map<Key, Value>, key: Key, first: NoInfer<Value>): Value {
  const known = map.get(key);
  if (known === undefined) map.set(key, first);
  return known ?? first;
}
