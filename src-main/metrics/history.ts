import { FIGURES, METRICS_TIMES, type MetricsMark } from '@shared/contract/metrics';
import { increase, type Scrape, valueOf } from '../etcd/metrics/scrape';
import { type Figures, figuresOf } from './figures';
import type { MemberMetrics, Round } from './scraper';

/** Rates over less time than this are noise. Milliseconds. */
const MIN_STEP_MS = 900;
/** After a longer time without a round, as when the computer slept, the lines have a gap. Milliseconds. */
const MAX_STEP_MS = 2 * METRICS_TIMES.hidden;
const WIDTH = FIGURES.length;

/** What tells a member from the others in a history. */
export function keyOf({ memberId, endpoint }: MemberMetrics): string {
  return memberId ?? endpoint ?? '';
}

/** The last hour of a connection's metrics. A point of a member takes 52 bytes. */
export class History {
  #times: readonly number[] = [];
  #points = new Map<string, Float32Array>();
  #before = new Map<string, Scrape | null>();
  #elections: readonly MetricsMark[] = [];
  #leader: string | null = null;

  get times(): readonly number[] {
    return this.#times;
  }

  /** The changes of leader that the scrapes show. */
  get elections(): readonly MetricsMark[] {
    return this.#elections;
  }

  /** See `points` in the contract. */
  pointsOf(key: string): Float32Array {
    return this.#points.get(key) ?? new Float32Array(this.#times.length * WIDTH).fill(NaN);
  }

  add({ at, members }: Round): void {
    const last = this.#times.at(-1);
    const step = at - (last ?? -Infinity);
    if (step >= 0 && step < MIN_STEP_MS) return;
    // A step is negative after the clock was set back.
    if (last !== undefined && (step < 0 || step > MAX_STEP_MS)) {
      this.#before.clear();
      this.#append(at - 1, new Map([...this.#points.keys()].map((key) => [key, {}])));
    }
    const figures = (member: MemberMetrics) =>
      member.latest ? figuresOf(this.#before.get(keyOf(member)) ?? null, member.latest) : {};
    // While members are not known, as during a reconnect, their past stays.
    const absent = [...this.#points].flatMap(([key, points]) => (points.every(Number.isNaN) ? [] : [key]));
    this.#append(
      at,
      new Map([
        ...absent.map((key) => [key, {}] as const),
        ...members.map((member) => [keyOf(member), figures(member)] as const),
      ]),
    );
    this.#noteLeader(at, members);
    this.#before = new Map(members.map((member) => [keyOf(member), member.latest]));
  }

  #append(at: number, figures: ReadonlyMap<string, Figures>): void {
    const from = this.#times.filter((time) => time < at - METRICS_TIMES.history).length;
    const to = this.#times.filter((time) => time < at).length;
    const longer = [...figures].map(([key, point]) => {
      const points = new Float32Array((to - from + 1) * WIDTH);
      points.set(this.pointsOf(key).subarray(from * WIDTH, to * WIDTH));
      points.set(
        FIGURES.map((name) => point[name] ?? NaN),
        (to - from) * WIDTH,
      );
      return [key, points] as const;
    });
    this.#points = new Map(longer);
    this.#times = [...this.#times.slice(from, to), at];
    this.#elections = this.#elections.filter((mark) => mark.at >= at - METRICS_TIMES.history && mark.at < at);
  }

  #noteLeader(at: number, members: readonly MemberMetrics[]): void {
    const [leader, rival] = members.filter(
      ({ latest }) => latest && valueOf(latest, 'etcd_server_is_leader') === 1,
    );
    if (!leader?.latest || rival) return;
    const before = this.#before.get(keyOf(leader));
    // A leader that restarted in between was elected again, too.
    const wonAgain = before && increase(before, leader.latest, 'etcd_server_leader_changes_seen_total') !== 0;
    if (this.#leader !== null && (this.#leader !== keyOf(leader) || wonAgain))
      this.#elections = [...this.#elections, { kind: 'election', at, node: leader.name }];
    this.#leader = keyOf(leader);
  }
}
