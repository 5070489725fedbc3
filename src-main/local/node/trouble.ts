import type { Trouble } from '@shared/contract/nodes';
import type { LogLevel } from '@shared/contract/logs';
import type { LogRecord } from '../../logs/record';
import { parseLogLine } from '../../logs/record';

/** Why a process ended, with the log text that says so. */
export interface Reason {
  readonly trouble: Trouble;
  readonly detail: string;
}

/** How etcd and its tools report a full disk. */
export const SAYS_DISK_FULL = /no space left on device|disk quota exceeded|not enough space on the disk/i;

/**
 * Messages of etcd 3.4 to 3.7, each provoked for real (see `samples/`), the most certain first. A full disk also
 * leaves files that look corrupt. An unknown panic while etcd reads its data counts as corrupt data only when
 * nothing else explains it.
 */
const SIGNS: readonly (readonly [Trouble, RegExp])[] = [
  ['disk-full', SAYS_DISK_FULL],
  ['port-taken', /bind: address already in use|only one usage of each socket address/i],
  ['data-folder-in-use', /flocked by another process|another etcd process is using|file already locked/i],
  [
    'flag-unknown',
    /^flag provided but not defined|^invalid value .* for flag|^flag needs an argument|failed to verify flags|invalid auth options|error parsing CompactionRetention|^panic: (?:unknown|unrecognized) level/,
  ],
  ['already-bootstrapped', /has already been bootstrapped/],
  // A removed member serves for up to a second more, and panics if anybody asks for its status in that time.
  ['removed-from-cluster', /member has been permanently removed from the cluster|failed to find local ID/],
  ['downgrade-enabled', /not allowed to join when downgrade is enabled/],
  ['members-unreadable', /failed to nodeToMember/],
  // etcd keeps running when it cannot create a migration plan. "not implemented" is about an entry that a newer etcd wrote.
  [
    'version-mismatch',
    /invalid downgrade|incompatible with current running cluster|(?<!migration plan: )version "?[\d.]+"? is not supported|unmarshal should never fail|^panic: not implemented/,
  ],
  ['v2-keys', /detected disallowed .{0,20}v2/],
  // A follower panics with the first, and a leader whose follower has more entries with the second.
  ['data-older', /tocommit\(\d+\) is out of range|^panic: need non-empty snapshot/],
  [
    'data-refused',
    /[/\\][^:]{1,255}: (?:permission denied|operation not permitted|read-only file system|access is denied)/i,
  ],
  ['memory-refused', /failed to open database: .{0,40}(?:mmap too large|cannot allocate memory)/],
  [
    'data-corrupt',
    /invalid database|file size too small|crc mismatch|max entry size limit exceeded|checksum error|cannot use none as id|snapshot file doesn't exist|failed to (?:recover|read|open) .*(?:snapshot|WAL)|unexpected EOF|both meta pages are invalid|unexpected fault address/i,
  ],
];

const ONLY_IN_ERRORS: ReadonlySet<Trouble> = new Set(['data-corrupt', 'data-refused']);

/** Errors of the system, which say nothing about the data. */
const OF_SYSTEM =
  /too many open files|out of memory|cannot allocate memory|resource temporarily unavailable|no such device|function not implemented/;

/** Stack frames of etcd while it reads its data folder, before it serves. */
const READING_DATA =
  /^go\.etcd\.io\/\S*(?:etcdserver\.(?:NewServer|bootstrap)|wal\.Open|backend\.newBackend)/;

/** Finds out from the last lines of a run why it ended. `other` when they do not say; `detail` is '' without lines. */
export function reasonOf(lines: readonly string[]): Reason {
  const said = lines.map((line) => {
    const record = parseLogLine(line);
    return { line, level: record.level, text: ownWords(record) };
  });
  for (const [trouble, sign] of SIGNS) {
    const found = said.findLast(
      ({ text, level }) => sign.test(text) && (!ONLY_IN_ERRORS.has(trouble) || isBad(level)),
    );
    if (found) return { trouble, detail: found.text };
  }
  const panic = said.find(({ line }) => line.startsWith('panic: ') || line.startsWith('fatal error: '));
  if (panic) {
    // Go's own line lacks the error that etcd logged just before.
    const { text: detail } = said.find(({ text }) => `panic: ${text}`.startsWith(`${panic.text}: `)) ?? panic;
    const isOfData = lines.some((line) => READING_DATA.test(line)) && !OF_SYSTEM.test(detail);
    return { trouble: isOfData ? 'data-corrupt' : 'other', detail };
  }
  return { trouble: 'other', detail: lastWords(lines) };
}

/** Leaves out the error of a warning, which can quote anybody's request. "server error" is the only warning that ends etcd. */
function ownWords(record: LogRecord): string {
  return isBad(record.level) || record.message === 'server error' ? sentence(record) : record.message;
}

/** Warnings are about others: a peer that dies is an "unexpected EOF" to its connections, not damage. */
function isBad(level: LogLevel): boolean {
  return level === 'error' || level === 'fatal';
}

/** The most telling line: the last error, else the last line. */
function lastWords(lines: readonly string[]): string {
  const records = lines.filter((line) => line.trim() !== '').map((line) => parseLogLine(line));
  const worst =
    records.findLast(({ level }) => level === 'fatal') ?? records.findLast(({ level }) => level === 'error');
  const last = worst ?? records.at(-1);
  return last ? ownWords(last) : '';
}

/** A log line as a sentence: its message, and its `error` if it has one. */
export function sentence({ message, fields }: LogRecord): string {
  const error = fields.find(({ name }) => name === 'error')?.value;
  if (error === undefined) return message;
  return `${message}: ${error.startsWith('"') ? String(JSON.parse(error)) : error}`;
}

/** The troubles that a change of etcd can fix. */
export const MENDED_BY_ETCD = [
  'binary-missing',
  'binary-too-old',
  'flag-unknown',
  'version-mismatch',
  'v2-keys',
  'downgrade-enabled',
] as const;
