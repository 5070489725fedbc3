import { clockRollback } from '../base/scheduling/clock-rollback';

/** The cluster had reached `revision` at the time `at`, in milliseconds since 1970. */
export interface RevisionTime {
  readonly at: number;
  readonly revision: bigint;
}

const EVERY_MS = 1000;
/** Beyond that, the older half loses every second entry. The last half hour always stays exact. */
const MAX_ENTRIES = 4096;

/** Records when the cluster was seen at each revision. etcd itself stores no times. */
export class RevisionTimes {
  /** By a clock that is never set back. */
  #times: RevisionTime[] = [];

  /** Notes the newest known revision, at most once a second. Drops the entries that contradict it. */
  note(revision: bigint, now = Date.now()): void {
    if (revision <= 0n) return;
    const at = now + rollbackMs();
    this.#times.length = this.#times.findLastIndex((each) => each.revision <= revision && each.at <= at) + 1;
    if (at - (this.#times.at(-1)?.at ?? -Infinity) < EVERY_MS) return;
    if (this.#times.push({ at, revision }) > MAX_ENTRIES)
      this.#times = this.#times.filter((_, index) => index % 2 === 0 || index > MAX_ENTRIES / 2);
  }

  /** The last entry up to that time, or else the first one; null when there is none. */
  around(at: number): RevisionTime | null {
    const back = rollbackMs();
    const found = this.#times.findLast((each) => each.at <= at + back) ?? this.#times[0];
    return found ? { at: found.at - back, revision: found.revision } : null;
  }

  clear(): void {
    this.#times = [];
  }
}

function rollbackMs(): number {
  return Math.round(clockRollback.look() / 1000);
}
