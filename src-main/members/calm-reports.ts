import { isDeepStrictEqual } from 'node:util';
import type { MembersReport } from '@shared/contract/members';
import type { Disposable } from '../base/lifecycle';
import { LiveValue } from '../base/live';
import { withoutTimes } from './row';

/** Every answer is passed on for this long after news, because a window confirms some findings by a second one. Milliseconds. */
const LIVELY_MS = 5000;
/** After that, new times alone wait this long. Milliseconds. */
const TIMES_EVERY_MS = 10_000;
/** A round trip that differs by this much is news. Milliseconds. */
const ROUND_TRIP_STEP_MS = 200;

/** The reports for a window. While only the times of the answers change, it gets few of them: each one has it draw. */
export class CalmReports implements Disposable {
  readonly state: LiveValue<MembersReport>;
  #latest: MembersReport;
  #newsAt = performance.now();
  #waiting: NodeJS.Timeout | undefined;

  constructor(first: MembersReport) {
    this.#latest = first;
    this.state = new LiveValue(first);
  }

  take(report: MembersReport): void {
    this.#latest = report;
    if (isNews(report, this.state.value)) this.wake();
    else if (performance.now() - this.#newsAt < LIVELY_MS) this.#send();
    else this.#waiting ??= setTimeout(() => this.#send(), TIMES_EVERY_MS);
  }

  /** Passes on the latest report, and the next ones. */
  wake(): void {
    this.#newsAt = performance.now();
    this.#send();
  }

  dispose(): void {
    clearTimeout(this.#waiting);
  }

  #send(): void {
    clearTimeout(this.#waiting);
    this.#waiting = undefined;
    if (!isDeepStrictEqual(this.#latest, this.state.value)) this.state.value = this.#latest;
  }
}

function isNews(report: MembersReport, sent: MembersReport): boolean {
  const timeless = (each: MembersReport) => ({ ...each, rows: each.rows.map(withoutTimes) });
  const stepOf = (roundTripMs: number | null, index: number) =>
    Math.abs((roundTripMs ?? 0) - (sent.rows[index]?.roundTripMs ?? 0));
  return (
    !isDeepStrictEqual(timeless(report), timeless(sent)) ||
    report.rows.some(({ roundTripMs }, index) => stepOf(roundTripMs, index) >= ROUND_TRIP_STEP_MS)
  );
}
