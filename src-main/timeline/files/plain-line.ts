import type { LogLevel } from '@shared/contract/logs';
import { isoOf } from '@shared/micros';
import type { LogRecord } from '../../logs/record';
import { isoMicros } from '../../logs/time';

/*
 * The plain text of etcd 3.3 and 3.4:
 *
 *   2020-03-02 08:15:00.555455 W | rafthttp: lost the TCP streaming connection with peer …
 *   raft2020/03/02 08:15:01 INFO: b2b2 became leader at term 418                   (Raft in 3.4)
 *   Mar 02 08:15:01 db-2 etcd[731]: b2b2 became leader at term 418                 (systemd, where etcd writes no time)
 *
 * These times have no zone. They are read as local times, so that the window shows the same time of day as the log.
 */

/** Where a line begins that has a time of its own. */
export const PLAIN_START = /(?:raft)?\d{4}[-/]\d\d[-/]\d\d \d\d:\d\d:\d\d(?:\.\d{6} [A-Z] \| | [A-Z]+: )/;
const PLAIN = /^(?:raft)?(\S+) ([\d:]+)(\.\d+)? ([A-Z])(?: \| (?:([\w/.-]+): )?|[A-Z]*: )(.*)$/s;
const ZONED = /\d{4}-\d\d-\d\dT[\d:.,]+(?:Z|[+-]\d\d:?\d\d)/;
const SYSLOG = /\b([A-Z][a-z]{2}) +(\d\d?) (\d\d:\d\d:\d\d)(\.\d{1,6})? /;
const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
const YEAR_MS = 365.25 * 86_400_000;

const levels: Readonly<Record<string, LogLevel>> = {
  T: 'debug',
  D: 'debug',
  W: 'warn',
  E: 'error',
  C: 'fatal',
  F: 'fatal',
  P: 'fatal',
};

/** Parses a line that begins with `PLAIN_START`. A time in its prefix wins if it has a zone. */
export function plainRecord(text: string, prefix: string): LogRecord {
  const [, date = '', time = '', fraction, level = '', caller = null, message = ''] = PLAIN.exec(text) ?? [];
  const at = zonedTimeIn(prefix) ?? localTime(`${date.replaceAll('/', '-')}T${time}`, fraction);
  return { at, level: levels[level] ?? 'info', message, fields: [], caller };
}

/** A message whose only time is in its prefix. Without a year, it gets the one nearest to `around` (milliseconds). */
export function journalRecord(message: string, prefix: string, around: number): LogRecord {
  const at = zonedTimeIn(prefix) ?? syslogTimeIn(prefix, around);
  return { at, level: 'info', message, fields: [], caller: null };
}

/** The first date with a year that is followed by a time, in milliseconds since 1970; NaN for none. */
export function dateIn(text: string): number {
  const [, date = ''] = /(?:^|[ "]|raft)(\d{4}[-/]\d\d[-/]\d\d)[T ]\d\d:/.exec(text) ?? [];
  return Date.parse(date);
}

function zonedTimeIn(prefix: string): string | null {
  return isoMicros(ZONED.exec(prefix)?.[0] ?? '');
}

function syslogTimeIn(prefix: string, around: number): string | null {
  const [, name = '', day = '', time = '', fraction] = SYSLOG.exec(prefix) ?? [];
  const month = MONTHS.indexOf(name);
  const year = 1970 + Math.round((around - Date.UTC(1970, month, Number(day))) / YEAR_MS);
  const date = `${year}-${String(month + 1).padStart(2, '0')}-${day.padStart(2, '0')}`;
  return month < 0 ? null : localTime(`${date}T${time}`, fraction);
}

function localTime(seconds: string, fraction = ''): string | null {
  const ms = Date.parse(seconds);
  return Number.isNaN(ms) ? null : isoOf(ms * 1000 + Math.round(Number(fraction) * 1e6));
}
