/** The latest time that a log or a recording may have: the year 2100. Microseconds since 1970. */
export const LATEST = 4.1e15;

let last = { text: '', iso: '', ms: NaN };

/**
 * A whole second with its zone, in UTC: as ISO 8601 without a zone, and in milliseconds since 1970. '' and NaN when it is not a date.
 * The last one is remembered: the lines of a busy log share their second, and dates took a sixth of the time to read them.
 */
export function secondOf(text: string): { readonly iso: string; readonly ms: number } {
  if (text === last.text || text === `${last.iso}Z`) return last;
  const ms = Date.parse(text);
  last = { text, iso: Number.isNaN(ms) ? '' : new Date(ms).toISOString().slice(0, -5), ms };
  return last;
}

/** Microseconds since 1970 of an ISO 8601 time in UTC with microseconds; exact until the year 2255. NaN when it is not a date. */
export function microsOf(iso: string): number {
  return secondOf(`${iso.slice(0, 19)}Z`).ms * 1000 + Number(iso.slice(20, 26));
}

/** The other way round. */
export function isoOf(micros: number): string {
  const rest = String(Math.floor(micros % 1000)).padStart(3, '0');
  return new Date(Math.floor(micros / 1000)).toISOString().replace('Z', `${rest}Z`);
}
