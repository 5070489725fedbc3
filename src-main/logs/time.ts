import { secondOf } from '@shared/micros';

const ISO = /^(\d{4}-\d{2}-\d{2}[T ]\d{2}:\d{2}:\d{2})(?:[.,](\d{1,9}))?(Z|[+-]\d{2}:?\d{2})$/;

/**
 * Converts a time from etcd's log to ISO 8601 in UTC with six digits of a second, so that times sort as strings.
 * etcd 3.4 writes milliseconds, 3.5 and later microseconds; the zone is `Z` or an offset such as `+0800`. Null
 * when the text is not such a time.
 */
export function isoMicros(text: string): string | null {
  const parts = ISO.exec(text);
  if (!parts) return null;
  const [, seconds = '', fraction = '', zone = 'Z'] = parts;
  const micros = fraction.slice(0, 6).padEnd(6, '0');
  const offset = zone === 'Z' || zone.includes(':') ? zone : `${zone.slice(0, 3)}:${zone.slice(3)}`;
  const { iso } = secondOf(`${seconds.replace(' ', 'T')}${offset}`);
  // In UTC the year may have left the four digits, and then has a sign.
  return /^\d/.test(iso) ? `${iso}.${micros}Z` : null;
}

/**
 * The same of a number of seconds since 1970, such as `1668157337.12`, as etcd 3.5.0 to 3.5.3 write it. Null when the
 * text is no such number.
 */
export function isoMicrosOfSeconds(text: string): string | null {
  const [, seconds, fraction = ''] = /^(\d{1,11})(?:\.(\d+))?$/.exec(text) ?? [];
  if (seconds === undefined) return null;
  return `${new Date(Number(seconds) * 1000).toISOString().slice(0, 19)}.${fraction.slice(0, 6).padEnd(6, '0')}Z`;
}
