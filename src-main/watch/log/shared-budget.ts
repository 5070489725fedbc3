import { budgets } from '@shared/contract/watch';
import { type Disposable, toDisposable } from '../../base/lifecycle';
import { PLACE_BYTES } from './event-chunk';

/** What the budget needs from a log. */
interface Tenant {
  /** The bytes that its entries take. */
  readonly memory: number;
  /** Drops some of its oldest entries; false when it can spare none. */
  shrink(): boolean;
}

/** The largest log fits when it is the only one. Bytes. */
const ALL_LOGS = budgets.large.bytes + budgets.large.events * PLACE_BYTES;

/** The memory of all logs together. The largest log always gives way, so a quiet watch loses nothing to a busy one. */
export class SharedBudget {
  readonly #logs = new Set<Tenant>();

  constructor(private readonly bytes = ALL_LOGS) {}

  /** The bytes that each log can count on, whatever the others take. */
  get share(): number {
    return this.bytes / Math.max(this.#logs.size, 1);
  }

  /** Counts a log until the result is disposed of. */
  add(log: Tenant): Disposable {
    this.#logs.add(log);
    return toDisposable(() => void this.#logs.delete(log));
  }

  /** Shrinks the largest logs until all fit. Call it after a log has grown. */
  enforce(): void {
    const logs = [...this.#logs];
    while (logs.reduce((sum, { memory }) => sum + memory, 0) > this.bytes) {
      logs.sort((a, b) => b.memory - a.memory);
      if (!logs.some((log) => log.memory > this.share && log.shrink())) return;
    }
  }
}
