import { spoken } from '../i18n/language';
import { duration, grouped, inTenths, numberFormat } from '../i18n/number';

/*
 * How figures look, the same in table, ring and status bar: separators as the window's language writes them, sizes in
 * powers of 1024, and times of day in 24 hours. Nothing else formats figures; the words around them come from i18n.
 */

/** With at most this many digits after the decimal separator. */
const upTo = { 1: numberFormat({ maximumFractionDigits: 1 }), 2: numberFormat({ maximumFractionDigits: 2 }) };

const short = numberFormat({ notation: 'compact' });

const SI = ['B', 'kB', 'MB', 'GB', 'TB', 'PB', 'EB'];

/** Only for copies of etcdctl's table and for the speed of a link. Powers of 1000, two figures: 20480 is `20 kB`. */
export function formatDecimalBytes(bytes: number): string {
  if (bytes < 10) return `${bytes} B`;
  const power = Math.min(Math.floor(Math.log(bytes) / Math.log(1000)), SI.length - 1);
  const value = Math.floor((bytes / 1000 ** power) * 10 + 0.5) / 10;
  return `${value < 10 ? inTenths(value) : roundHalfEven(value)} ${SI[power] ?? ''}`;
}

/** Rounds as Go's `%.0f` does: 20.5 is 20, 21.5 is 22. */
function roundHalfEven(value: number): number {
  const floor = Math.floor(value);
  return value - floor === 0.5 && floor % 2 === 0 ? floor : Math.round(value);
}

const BINARY = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB', 'EiB'];

/** Any size, in powers of 1024, as people set quotas: `27.6 MiB`, `2 GiB`. */
export function formatBytes(bytes: number): string {
  let [value, power] = [bytes, 0];
  for (; value >= 1023.5 && power < BINARY.length - 1; power++) value /= 1024;
  const places = value < 10 && power > 2 ? 2 : 1;
  // English needs no formatter, whose start would be a tenth of `quorate status`.
  const small = () => (spoken().locale === 'en-US' ? Number(value.toFixed(places)) : figure(value, places));
  const digits = power === 0 || value >= 100 ? grouped(Math.round(value)) : small();
  return `${digits} ${BINARY[power] ?? ''}`;
}

/** `1,204`. Accepts 64-bit figures as decimal strings and keeps them exact. */
export function formatNumber(value: number | bigint | string): string {
  return grouped(typeof value === 'string' ? BigInt(value) : value);
}

/** For where there is little room: exact below 10,000, then `12K` or `1.3M`. */
export function formatShort(value: bigint): string {
  return (value < 10_000n ? grouped : short)(value);
}

/** A duration with at most three figures: `0.4 ms`, `12 ms`, `1.34 s`, `2 min 5 s`, `3 h 20 min`. */
export function formatMs(ms: number): string {
  if (ms < 10) return duration(figure(ms, 1), 'ms');
  if (ms < 1000) return duration(Math.round(ms), 'ms');
  if (ms < 60_000) return duration(figure(ms / 1000, ms < 10_000 ? 2 : 1), 's');
  const seconds = Math.round(ms / 1000);
  if (seconds < 3600) return `${duration(Math.floor(seconds / 60), 'min')} ${duration(seconds % 60, 's')}`;
  const minutes = Math.round(seconds / 60);
  return `${duration(formatNumber(Math.floor(minutes / 60)), 'h')} ${duration(minutes % 60, 'min')}`;
}

/** The same of microseconds, which it tells as they are below a millisecond: a vote takes less. */
export function formatMicros(micros: number): string {
  return micros < 1000 ? `${Math.round(micros)} µs` : formatMs(micros / 1000);
}

/** Rounded to `digits` after the decimal separator, without zeros at the end. */
function figure(value: number, digits: 1 | 2): string {
  return upTo[digits](value);
}

/** Local time of day of an ISO time, to the second or to a tenth of it. */
export function formatClock(iso: string, tenths = false): string {
  const at = new Date(iso);
  const two = (value: number) => String(value).padStart(2, '0');
  const clock = `${two(at.getHours())}:${two(at.getMinutes())}:${two(at.getSeconds())}`;
  return tenths ? `${clock}.${Math.floor(at.getMilliseconds() / 100)}` : clock;
}

/** Local date without its year, `Dec 24`. */
export function formatDay(date: Date): string {
  return date.toLocaleDateString(spoken().locale, { month: 'short', day: 'numeric' });
}

/** Local date, `Dec 24, 2026`. */
export function formatDate(iso: string): string {
  return new Date(iso).toLocaleDateString(spoken().locale, { dateStyle: 'medium' });
}

/** Local date and time of day, `Dec 24, 2026 15:11:16`. */
export function formatDateTime(iso: string): string {
  return `${formatDate(iso)} ${formatClock(iso)}`;
}

/** Share of the allocated bytes that holds no data, in whole percent, rounded up like etcdctl. */
export function shareNotInUse(allocated: number, inUse: number): number {
  return allocated <= 0 ? 0 : 100 - Math.floor((inUse * 100) / allocated);
}

/** Local time of day with milliseconds, `15:11:16.123`; '' for a line without a time. */
export function formatClockMs(at: string | null): string {
  if (at === null) return '';
  const date = new Date(at);
  const two = (value: number) => String(value).padStart(2, '0');
  const ms = String(date.getMilliseconds()).padStart(3, '0');
  return `${two(date.getHours())}:${two(date.getMinutes())}:${two(date.getSeconds())}.${ms}`;
}

/** Made on first use, because most commands sort nothing. */
const collators: Record<string, Intl.Collator> = {};

/** Compares two texts for sorting: figures in them by their value, upper and lower case alike. */
export function compareTexts(one: string, other: string): number {
  const { locale } = spoken();
  const collator = (collators[locale] ??= new Intl.Collator(locale, { numeric: true, sensitivity: 'base' }));
  return collator.compare(one, other);
}

/**
 * A text, or its start with an ellipsis. For texts of others, which a browser lays out whole even where it shows only a part:
 * 4,000 letters of both directions take 0.1 s, and 20,000 more than a second.
 */
export function shortened(text: string, longest = 200): string {
  return text.length > longest ? `${text.slice(0, longest).replace(/\p{Surrogate}$/u, '')}…` : text;
}

/** As `shortened`, but keeps the end: for lists of keys, which differ there. */
export function shortenedToEnd(text: string, longest = 200): string {
  return text.length > longest ? `…${text.slice(-longest).replace(/^\p{Surrogate}/u, '')}` : text;
}

/** How many characters two texts share at their start. */
export function sharedStart(some: string, other: string): number {
  let at = 0;
  while (at < some.length && at < other.length && some[at] === other[at]) at++;
  return at;
}

const twoFigures = numberFormat({ maximumSignificantDigits: 2 });

/** A measured amount, such as a rate: `0.033`, `2.5`, `1,204`. */
export function formatAmount(value: number): string {
  return value < 10 ? twoFigures(value) : grouped(Math.round(value));
}
