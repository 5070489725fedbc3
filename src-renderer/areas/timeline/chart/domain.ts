import { formatDay } from '../../../words/format';

/** The part of time that a picture shows, in microseconds since 1970. */
export interface Domain {
  readonly from: number;
  readonly to: number;
}

/** Less is not worth a look: etcd's own times have microseconds. */
const MIN_SPAN = 100;
/** A week. */
const MAX_SPAN = 7 * 24 * 3600 * 1e6;

/** Shorter by `factor`, or longer for one below 1; the time at `share` of the width stays where it is. */
export function zoomed({ from, to }: Domain, factor: number, share = 0.5): Domain {
  const length = Math.min(MAX_SPAN, Math.max(MIN_SPAN, (to - from) / factor));
  const fixed = from + (to - from) * share;
  return { from: fixed - length * share, to: fixed + length * (1 - share) };
}

/** Shows a period with that share of it as a margin at both sides. */
export function around(period: Domain, margin = 0.02): Domain {
  return zoomed(period, 1 / (1 + 2 * margin));
}

/** Later by that share of its length, or earlier. */
export function moved({ from, to }: Domain, by: number): Domain {
  const distance = (to - from) * by;
  return { from: from + distance, to: to + distance };
}

const MS = 1000;
const SECOND = 1000 * MS;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
/** Distances between two marks of an axis. Microseconds. */
const STEPS = [
  ...[1, 10, 100, MS, 10 * MS, 100 * MS].flatMap((unit) => [unit, 2 * unit, 5 * unit]),
  ...[1, 2, 5, 10, 15, 30].map((seconds) => seconds * SECOND),
  ...[1, 2, 5, 10, 15, 30].map((minutes) => minutes * MINUTE),
  ...[1, 2, 6, 12, 24].map((hours) => hours * HOUR),
];

/** A mark of an axis, and what is written at it. */
export interface Mark {
  readonly at: number;
  readonly text: string;
}

/** Marks at round times of the user's clock, at most `max` of them. */
export function marksOf({ from, to }: Domain, max: number): readonly Mark[] {
  const step = STEPS.find((each) => (to - from) / each <= max) ?? MAX_SPAN;
  const zone = new Date(from / MS).getTimezoneOffset() * MINUTE;
  const first = Math.ceil((from - zone) / step) * step + zone;
  const count = Math.max(0, Math.floor((to - first) / step) + 1);
  return Array.from({ length: count }, (_, index) => {
    const at = first + index * step;
    return { at, text: clock(at, step) };
  });
}

/** Local time of day, with as many digits as tell two marks apart. When marks are minutes or more apart, midnight shows the date. */
function clock(at: number, step: number): string {
  const date = new Date(Math.floor(at / MS));
  const two = (value: number) => String(value).padStart(2, '0');
  const minutes = `${two(date.getHours())}:${two(date.getMinutes())}`;
  if (step >= MINUTE) return minutes === '00:00' ? formatDay(date) : minutes;
  const seconds = `${minutes}:${two(date.getSeconds())}`;
  if (step >= SECOND) return seconds;
  const micros = String(((at % SECOND) + SECOND) % SECOND).padStart(6, '0');
  return `${seconds}.${micros.slice(0, step >= MS ? 3 : 6)}`;
}
