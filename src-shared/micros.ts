/** Microseconds since 1970 of an ISO 8601 time in UTC with microseconds; exact until the year 2255. NaN when it is not a date. */
export function microsOf(iso: string): number {
  return Date.parse(`${iso.slice(0, 19)}Z`) * 1000 + Number(iso.slice(20, 26));
}

/** The other way round. */
export function isoOf(micros: number): string {
  const rest = String(Math.floor(micros % 1000)).padStart(3, '0');
  return new Date(Math.floor(micros / 1000)).toISOString().replace('Z', `${rest}Z`);
}
