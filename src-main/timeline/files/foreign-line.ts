import { stripVTControlCharacters } from 'node:util';
import { looksLikeEtcd } from '@shared/log-lines';
import { isoOf, LATEST } from '@shared/micros';
import { fieldOf, type LogRecord, parseLogLine } from '../../logs/record';
import { MAX_LINE_LENGTH } from './each-line';
import { journalRecord, PLAIN_START, plainRecord } from './plain-line';

/** What tools write before a line; the first group names where it comes from. */
const PREFIXES = [
  // kubectl logs --prefix
  /^\[pod\/([^/\]]+)/,
  // docker compose logs
  /^(\S+) +\| /,
  // journalctl and syslog
  /(?<!\S)(\S+) [\w.@-]+(?:\[\d+\])?: $/,
  // talosctl, pdsh and grep, but not a time or the number of a line
  /^(?!\d+:\s*$|\d{4}-\d\d-|\d\d:\d\d:)([\w.:/-]+?):(?:\d+:)?(?: |$)/,
  // parallel shells
  /^\[([a-z][\w.-]*|[\d.]+)\]:? $/i,
];
/** The limit for a line's prefix and for the name of its source. Characters. */
const MAX_PREFIX_LENGTH = 400;

const JSON_START = /\{\s*"/;
/** What the journal writes before a message of etcd. */
const JOURNAL_PREFIX = /^.{0,400}? etcd(?:\[\d+\])?: /;
/** Where lines of JSON were joined: after the end of one, before the prefix of the next. */
const JSON_JOINT = /(?<=\})(?=[^{}"]{0,400}\{"level":")/;
const PLAIN_JOINT = new RegExp(`(?<!raft)(?=${PLAIN_START.source})`);
/** A pager ends a cut line with `>`, and systemctl with an ellipsis. Go writes `<nil>`. */
const CUT_MARK = /(?<!<\w+)>$|…$/;

export interface ForeignRecord {
  /** The host, pod or container that the line names, else ''. */
  readonly source: string;
  /** Its time is null where none was found. */
  readonly record: LogRecord;
  /** `journal`: a bare message, with the journal's time. */
  readonly form: 'json' | 'plain' | 'journal';
  readonly isCut: boolean;
}

/**
 * The records in a line of etcd's log, as other tools pass it on: behind a prefix, or inside JSON of their own
 * (`journalctl -o json`, Docker's files). There are several where line ends were lost, and none in any other line.
 * For `around`, see `journalRecord`.
 */
export function foreignRecords(text: string, around: number): readonly ForeignRecord[] {
  const records = recordsWithTime(text, around);
  if (records.some(({ record, isCut }) => record.at !== null || isCut)) return records;
  const [prefix] = JOURNAL_PREFIX.exec(text) ?? [];
  if (prefix === undefined) return [];
  return [
    ofText('journal', journalRecord(text.slice(prefix.length).trimEnd(), prefix, around), sourceIn(prefix)),
  ];
}

function recordsWithTime(text: string, around: number): readonly ForeignRecord[] {
  const json = startOf(JSON_START, text);
  const start = Math.min(json, startOf(PLAIN_START, text.slice(0, json)));
  if (start === Infinity) return [];
  const [prefix, rest] = [text.slice(0, start), text.slice(start).trimEnd()];
  const source = sourceIn(prefix);
  return start === json
    ? rest.split(JSON_JOINT).flatMap((part) => ofJson(part, source, around))
    : rest.split(PLAIN_JOINT).map((part) => ofText('plain', plainRecord(part.trim(), prefix), source));
}

function startOf(pattern: RegExp, text: string): number {
  const start = text.search(pattern);
  return start < 0 || start > MAX_PREFIX_LENGTH ? Infinity : start;
}

function sourceIn(prefix: string): string {
  const shown = stripVTControlCharacters(prefix).trimStart();
  for (const pattern of PREFIXES) {
    const source = pattern.exec(shown)?.[1];
    if (source !== undefined) return source;
  }
  return '';
}

function ofText(form: 'plain' | 'journal', record: LogRecord, source: string): ForeignRecord {
  return { source, record, form, isCut: CUT_MARK.test(record.message.slice(-20)) };
}

/** `text` has a prefix of its own only if it was joined to another line. */
function ofJson(text: string, lineSource: string, around: number): readonly ForeignRecord[] {
  const start = text.indexOf('{');
  const json = text.slice(start, start + MAX_LINE_LENGTH);
  const source = (start > 0 && sourceIn(text.slice(0, start))) || lineSource;
  const record = parseLogLine(json);
  const inner = record.at === null ? (fieldOf(record, 'MESSAGE') ?? fieldOf(record, 'log')) : null;
  if (inner === null)
    return [{ source, record, form: 'json', isCut: !json.endsWith('}') && looksLikeEtcd(json) }];
  const host = source || (fieldOf(record, '_HOSTNAME')?.slice(0, MAX_PREFIX_LENGTH) ?? '');
  return foreignRecords(prefixOf(record) + inner, around).map((each) => ({ ...each, source: host }));
}

/** The time and the program that another tool's JSON names, as that tool would write them before a line. */
function prefixOf(wrapper: LogRecord): string {
  const micros = Number(fieldOf(wrapper, '__REALTIME_TIMESTAMP'));
  const time = micros > 0 && micros < LATEST ? isoOf(micros) : (fieldOf(wrapper, 'time') ?? '');
  return `${time} ${fieldOf(wrapper, 'SYSLOG_IDENTIFIER') ?? ''}: `;
}
