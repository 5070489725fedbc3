import { stripVTControlCharacters } from 'node:util';
import { fieldOf, type LogRecord, parseLogLine } from '../../logs/record';

/** What tools write before a line; the first group names where it comes from. */
const PREFIXES = [
  // kubectl logs --prefix
  /^\[pod\/([^/\]]+)/,
  // docker compose logs
  /^(\S+) +\| /,
  // journalctl and syslog
  /(?<!\S)(\S+) [\w.@-]+(?:\[\d+\])?: $/,
];
/** The limit for a line's prefix and for the name of its source. Characters. */
const MAX_PREFIX_LENGTH = 400;

/**
 * A line of etcd's JSON log, as other tools pass it on: behind a prefix, or inside JSON of their own (`journalctl -o json`, Docker's
 * files). `source` is the host, pod or container that they name, else ''. Null for any other line.
 */
export function foreignLine(text: string): { readonly source: string; readonly record: LogRecord } | null {
  const start = text.indexOf('{');
  if (start < 0 || start > MAX_PREFIX_LENGTH) return null;
  const outer = parseLogLine(text.slice(start).trimEnd());
  const inner = outer.at === null ? (fieldOf(outer, 'MESSAGE') ?? fieldOf(outer, 'log')) : null;
  const record = inner === null ? outer : parseLogLine(inner.trimEnd());
  if (record.at === null) return null;
  const prefix = stripVTControlCharacters(text.slice(0, start)).trimStart();
  const [source] = PREFIXES.flatMap((pattern) => pattern.exec(prefix)?.[1] ?? []);
  return { source: source ?? fieldOf(outer, '_HOSTNAME')?.slice(0, MAX_PREFIX_LENGTH) ?? '', record };
}
