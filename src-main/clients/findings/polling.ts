import type { KeyRange } from '@shared/contract/keys';
import type { SeenCall } from '../../local/relay/traffic/report';
import { idOfRange, keysOf, overlaps, rangeOf, type SeenRange } from './seen-range';
import type { Suspicion } from './suspicion';

/** A health check reads at most once a second. */
const MIN_PER_SECOND = 2;
/** A burst is no polling: the reads must go on for this long, in as many different seconds. */
const MIN_SECONDS = 5;
/** A longer pause ends a run. An election is shorter. */
const MAX_PAUSE_MS = 5000;
const MAX_RUNS = 1000;

/** Reads of one range, without a write to it in between. */
interface Run {
  readonly range: KeyRange;
  readonly since: number;
  lastAt: number;
  /** After the first one. */
  repeats: number;
  seconds: number;
}

const secondOf = (ms: number) => Math.floor(ms / 1000);

/** Which keys a process reads again and again. */
export class Polling {
  readonly #runs = new Map<string, Run>();

  /** Takes the calls of one report. */
  see(calls: readonly SeenCall[]): void {
    const written = new Map<string, SeenRange>();
    for (const { method, key, rangeEnd, startedAt, status } of calls) {
      // Of a transaction's writes only the first key is known, so it may write what any run reads.
      if (method === 'Txn') this.#runs.clear();
      if (key === null) continue;
      if (method === 'Range' && status === 0) this.#read(key, rangeEnd, startedAt);
      if (method === 'Put' || method === 'DeleteRange')
        written.set(idOfRange({ key, rangeEnd }), { key, rangeEnd });
    }
    if (written.size === 0) return;
    const repeated = [...this.#runs].filter(([, run]) => run.repeats > 0);
    const ranges = repeated.length > 0 ? [...written.values()].map(rangeOf) : [];
    for (const [id, run] of repeated)
      if (ranges.some((range) => overlaps(range, run.range))) this.#runs.delete(id);
  }

  /** The fastest first. */
  suspicions(now: number, watched: () => readonly KeyRange[]): Suspicion[] {
    for (const [id, run] of this.#runs) if (now - run.lastAt > MAX_PAUSE_MS) this.#runs.delete(id);
    const rate = ({ repeats, since, lastAt }: Run) => (repeats * 1000) / (lastAt - since);
    const steady = [...this.#runs].filter(
      ([, run]) =>
        run.seconds >= MIN_SECONDS &&
        run.lastAt - run.since >= MIN_SECONDS * 1000 &&
        rate(run) >= MIN_PER_SECOND,
    );
    const ranges = steady.length > 0 ? watched() : [];
    return steady
      .filter(([, run]) => !ranges.some((range) => overlaps(range, run.range)))
      .sort(([, some], [, other]) => rate(other) - rate(some))
      .map(([id, { range, repeats, since, lastAt }]) => ({
        id,
        state: 'due',
        evidence: { kind: 'polling', keys: keysOf(range), reads: repeats, forMs: lastAt - since },
      }));
  }

  #read(key: string, rangeEnd: string | null, at: number): void {
    const id = idOfRange({ key, rangeEnd });
    const run = this.#runs.get(id);
    if (run) {
      run.repeats++;
      if (secondOf(at) > secondOf(run.lastAt)) run.seconds++;
      run.lastAt = Math.max(run.lastAt, at);
    } else if (this.#runs.size < MAX_RUNS)
      this.#runs.set(id, {
        range: rangeOf({ key, rangeEnd }),
        since: at,
        lastAt: at,
        repeats: 0,
        seconds: 1,
      });
  }
}
