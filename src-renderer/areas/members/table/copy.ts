import type { MemberRow, MemberStatus } from '@shared/contract/members';
import { visibleLine } from '@shared/visible-text';
import { formatDecimalBytes, shareNotInUse } from '../../../words/format';

const HEADER = [
  'ENDPOINT',
  'ID',
  'VERSION',
  'STORAGE VERSION',
  'DB SIZE',
  'IN USE',
  'PERCENTAGE NOT IN USE',
  'QUOTA',
  'IS LEADER',
  'IS LEARNER',
  'RAFT TERM',
  'RAFT INDEX',
  'RAFT APPLIED INDEX',
  'ERRORS',
  'DOWNGRADE TARGET VERSION',
  'DOWNGRADE ENABLED',
];

/** Longest line in a cell of etcdctl's table; it wraps longer ones between words. */
const CELL_WIDTH = 30;

/**
 * Exactly what `etcdctl endpoint status -w table` of 3.6 prints for the members that answer. It leaves out
 * those that do not. Unlike etcdctl, it writes out control characters.
 */
export function asEtcdctlTable(rows: readonly MemberRow[]): string {
  const body = answering(rows).map(({ endpoint, status }) =>
    tableRow(endpoint, status).map(visibleLine).map(wrap),
  );
  const widths = HEADER.map((title, column) =>
    Math.max(title.length, ...body.map((row) => cellWidth(row[column] ?? []))),
  );
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+`;
  const line = (cells: readonly string[], align: Align) =>
    `|${widths.map((width, column) => ` ${pad(cells[column] ?? '', width, align)} `).join('|')}|`;
  const lines = body.flatMap((row) => {
    const height = Math.max(...row.map((cell) => cell.length));
    return Array.from({ length: height }, (_, index) =>
      line(
        row.map((cell) => cell[index] ?? ''),
        'right',
      ),
    );
  });
  return [rule, line(HEADER, 'centre'), rule, ...lines, rule].join('\n');
}

function tableRow(endpoint: string, status: MemberStatus): readonly string[] {
  return [
    endpoint,
    status.memberId,
    status.version,
    status.storageVersion ?? '',
    unsignedBytes(BigInt(status.dbSize ?? 0)),
    unsignedBytes(BigInt(status.dbSizeInUse ?? 0)),
    `${shareNotInUse(status.dbSize ?? 0, status.dbSizeInUse ?? 0)}%`,
    unsignedBytes(BigInt(status.dbSizeQuota ?? 0)),
    String(status.leader === status.memberId),
    String(status.isLearner),
    status.raftTerm ?? '0',
    status.raftIndex ?? '0',
    status.raftAppliedIndex ?? '0',
    status.errors.join(', '),
    status.downgrade?.target ?? '',
    String(status.downgrade?.enabled ?? false),
  ];
}

/** A size below zero as etcdctl prints it: -1 is `18 EB`. */
function unsignedBytes(bytes: bigint): string {
  return formatDecimalBytes(Number(BigInt.asUintN(64, bytes)));
}

/**
 * What `etcdctl endpoint status -w json` of 3.6 prints for the members that answer: 64-bit figures as exact
 * numbers, fields in etcdctl's order, zero fields left out.
 */
export function asEtcdctlJson(rows: readonly MemberRow[]): string {
  return encode(
    answering(rows).map(({ endpoint, status }) => ({
      Endpoint: endpoint,
      Status: {
        header: nonZero({
          cluster_id: BigInt(`0x${status.clusterId}`),
          member_id: BigInt(`0x${status.memberId}`),
          revision: BigInt(status.revision ?? 0),
          raft_term: BigInt(status.raftTerm ?? 0),
        }),
        ...nonZero({
          version: status.version,
          dbSize: BigInt(status.dbSize ?? 0),
          leader: BigInt(`0x${status.leader ?? '0'}`),
          raftIndex: BigInt(status.raftIndex ?? 0),
          raftTerm: BigInt(status.raftTerm ?? 0),
          raftAppliedIndex: BigInt(status.raftAppliedIndex ?? 0),
          errors: status.errors,
          dbSizeInUse: BigInt(status.dbSizeInUse ?? 0),
          isLearner: status.isLearner,
          storageVersion: status.storageVersion ?? '',
          dbSizeQuota: BigInt(status.dbSizeQuota ?? 0),
        }),
        ...(status.downgrade && {
          downgradeInfo: nonZero({
            enabled: status.downgrade.enabled,
            targetVersion: status.downgrade.target,
          }),
        }),
      },
    })),
  );
}

function answering(rows: readonly MemberRow[]): { endpoint: string; status: MemberStatus }[] {
  return rows.flatMap(({ endpoint, status, failure }) => (status && !failure ? [{ endpoint, status }] : []));
}

type Json = string | bigint | boolean | readonly Json[] | { readonly [key: string]: Json };

/** Leaves out the same fields as Go's `omitempty`. */
function nonZero(fields: Record<string, Json>): Record<string, Json> {
  const empty = (value: Json) =>
    value === '' || value === 0n || value === false || (Array.isArray(value) && value.length === 0);
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => !empty(value)));
}

/** JSON with 64-bit figures as numbers, and the same characters escaped as in Go. */
function encode(value: Json): string {
  if (typeof value === 'bigint' || typeof value === 'boolean') return String(value);
  if (typeof value === 'string') {
    return JSON.stringify(value).replace(
      /[<>&\u2028\u2029]/g,
      (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
    );
  }
  if (isList(value)) return `[${value.map(encode).join(',')}]`;
  return `{${Object.entries(value)
    .map(([key, field]) => `${JSON.stringify(key)}:${encode(field)}`)
    .join(',')}}`;
}

function isList(value: Json): value is readonly Json[] {
  return Array.isArray(value);
}

/** Wraps a text between words into lines of at most `CELL_WIDTH`, like etcdctl's table writer. */
function wrap(text: string): readonly string[] {
  if (text.length <= CELL_WIDTH) return [text];
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + 1 + word.length <= CELL_WIDTH)
      lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}

/** A wrapped cell takes the full width, whatever its longest line. */
function cellWidth(lines: readonly string[]): number {
  return Math.max(lines.length > 1 ? CELL_WIDTH : 0, ...lines.map((line) => line.length));
}

type Align = 'right' | 'centre';

function pad(text: string, width: number, align: Align): string {
  if (align === 'right') return text.padStart(width);
  const left = Math.floor((width - text.length) / 2);
  return `${' '.repeat(left)}${text}`.padEnd(width);
}
