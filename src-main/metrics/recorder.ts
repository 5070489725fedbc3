import type { FailureValue } from '@shared/contract/base/failures';
import { CHARTS, METRICS_TIMES, type MetricsState } from '@shared/contract/metrics';
import type { Moment } from '@shared/contract/moments';
import { failureOf } from '../base/failure';
import { type Disposable, toDisposable } from '../base/lifecycle';
import { Listeners } from '../base/listeners';
import type { Live } from '../base/live';
import { quotaOf } from './figures';
import { History, keyOf } from './history';
import { marksOf } from './marks';
import type { Scraper } from './scraper';
import { verdictOf } from './verdicts';

export type Pace = 'shown' | 'hidden';

/** A connection that has just opened has more urgent calls to make. Milliseconds. */
const FIRST_HIDDEN_MS = 10_000;
/** Rates need a second scrape, so that one comes early. Milliseconds. */
const SECOND_SHOWN_MS = 1000;
/** Between hidden scrapes of a cluster that has never had metrics. Milliseconds. */
const FRUITLESS_MS = 5 * 60_000;

/** Scrapes one connection at the pace that its users ask for, and keeps the history. Without users it asks nothing. */
export class Recorder implements Disposable {
  readonly #scraper: Pick<Scraper, 'round' | 'scrape'>;
  readonly #moments: (() => readonly Moment[]) | null;
  readonly #changed = new Listeners();
  readonly #users = new Set<{ readonly pace: Pace }>();
  readonly #rounds: Disposable;
  #history = new History();
  #clusterId: string | null = null;
  #timer: NodeJS.Timeout | undefined;
  /** When the last scrape ended, by `performance.now()`. */
  #scrapedAt: number | null = null;
  #isScraping = false;
  #hadMetrics = false;
  #failure: FailureValue | null = null;

  /** `moments` are those of a local cluster's timeline. Without them, the scrapes tell the elections. */
  constructor(scraper: Pick<Scraper, 'round' | 'scrape'>, moments: (() => readonly Moment[]) | null) {
    this.#scraper = scraper;
    this.#moments = moments;
    this.#rounds = scraper.round.onChange(() => {
      const round = scraper.round.value;
      // The members of another cluster can have the same IDs.
      if (round.clusterId !== null && round.clusterId !== (this.#clusterId ??= round.clusterId)) {
        this.#history = new History();
        this.#clusterId = round.clusterId;
      }
      this.#history.add(round);
      this.#hadMetrics ||= round.members.some(({ latest, problem }) => latest ?? problem?.kind === 'stopped');
    });
  }

  /** It is worked out when it is read, so a hidden tab costs nothing but the scrapes. */
  get state(): Live<MetricsState> {
    const read = () => this.#now();
    return {
      get value() {
        return read();
      },
      onChange: (listener) => this.#changed.add(listener),
    };
  }

  /** Scrapes at least at this pace until the result is disposed of. */
  use(pace: Pace): Disposable {
    const user = { pace };
    this.#users.add(user);
    this.#schedule();
    return toDisposable(() => {
      this.#users.delete(user);
      this.#schedule();
    });
  }

  dispose(): void {
    this.#users.clear();
    clearTimeout(this.#timer);
    void this.#rounds.dispose();
  }

  #schedule(): void {
    clearTimeout(this.#timer);
    if (this.#users.size > 0 && !this.#isScraping)
      this.#timer = setTimeout(() => void this.#scrape(), Math.max(0, this.#waitMs()));
  }

  #waitMs(): number {
    const isShown = [...this.#users].some(({ pace }) => pace === 'shown');
    if (this.#scrapedAt === null) return isShown ? 0 : FIRST_HIDDEN_MS;
    const shownMs = this.#history.times.length === 1 ? SECOND_SHOWN_MS : METRICS_TIMES.shown;
    const hiddenMs = this.#hadMetrics ? METRICS_TIMES.hidden : FRUITLESS_MS;
    return this.#scrapedAt + (isShown ? shownMs : hiddenMs) - performance.now();
  }

  async #scrape(): Promise<void> {
    this.#isScraping = true;
    this.#failure = await this.#scraper.scrape().then(() => null, failureOf);
    this.#isScraping = false;
    this.#scrapedAt = performance.now();
    this.#changed.emit();
    this.#schedule();
  }

  #now(): MetricsState {
    const { times, elections } = this.#history;
    const members = times.length === 0 ? [] : this.#scraper.round.value.members;
    return {
      times: [...times],
      members: members.map((member) => ({
        key: keyOf(member),
        name: member.name,
        problem: member.problem,
        quota: member.latest && quotaOf(member.latest),
        points: new Uint8Array(this.#history.pointsOf(keyOf(member)).buffer),
      })),
      verdicts: CHARTS.map((chart) => ({ chart, verdict: verdictOf(chart, members) })),
      marks: this.#moments ? marksOf(this.#moments(), times[0] ?? Infinity) : [...elections],
      failure: this.#failure,
    };
  }
}
