import { keepsStatus, type MemberRow, type MemberStatus } from '@shared/contract/members';
import { failureSentence } from '../../../i18n/failure-text';
import { t, type Words } from '../../../i18n/text';
import { errorsText } from '../../../members/alarms';
import { isUnasked, type MemberView, stateWord } from '../../../members/nodes';
import { formatClock, formatMs, formatNumber, formatBytes, shareNotInUse } from '../../../words/format';

export const columnIds = [
  'name',
  'role',
  'health',
  'errors',
  'raftTerm',
  'raftIndex',
  'appliedIndex',
  'endpoint',
  'id',
  'version',
  'storageVersion',
  'dbSize',
  'inUse',
  'notInUse',
  'quota',
  'downgradeTarget',
  'downgradeEnabled',
  'roundTrip',
] as const;
export type ColumnId = (typeof columnIds)[number];

/** A row of the member table: what a member says, and what the window makes of it; null while it makes nothing. */
export interface MemberEntry {
  readonly row: MemberRow;
  readonly view: MemberView | null;
}

/**
 * The content of a cell. `exact`: the full figure, where the text shortens it; `value`: what it is sorted by and copied
 * as. `too-old`: this server does
 * not report it; servers do since that version. `unknown`: the member never answered, or has nothing to
 * report.
 */
export type Cell =
  | {
      readonly kind: 'text';
      readonly text: string;
      readonly exact?: string;
      readonly value?: number | string;
    }
  | { readonly kind: 'flag'; readonly on: boolean }
  | { readonly kind: 'too-old'; readonly since: string }
  | { readonly kind: 'unknown' };

/** The etcd version that first reports a column, for columns that some supported versions lack. */
const SINCE: { readonly [C in ColumnId]?: string } = {
  storageVersion: '3.6',
  quota: '3.6',
  downgradeTarget: '3.6',
  downgradeEnabled: '3.6',
};

type TextCell = Extract<Cell, { kind: 'text' }>;
const text = (value: string, exact = value): TextCell =>
  exact === value ? { kind: 'text', text: value } : { kind: 'text', text: value, exact };
const figure = (shown: string, value: number | string, exact = shown): TextCell => ({
  ...text(shown, exact),
  value,
});
const unknown: Cell = { kind: 'unknown' };

/** The cell of a member in a column. */
export function cellOf(column: ColumnId, { row, view }: MemberEntry): Cell {
  if (column === 'endpoint') return text(row.endpoint);
  if (column === 'name') return text(row.status || !view || view.node ? row.name : view.name);
  if (column === 'id' && view && isUnasked(view)) return text(view.id);
  if (column === 'role') return view ? text(t(`members.role.${view.role}`)) : unknown;
  if (column === 'health') return healthCell(row, view);
  if (column === 'errors' && view?.role === 'unlisted') return text(t('members.roleHint.unlisted'));
  // For a local node, the state of its process explains why it does not answer.
  if (column === 'errors' && row.failure && !view?.node) return text(failureSentence(row.failure));
  if (column === 'roundTrip') {
    return row.roundTripMs === null
      ? unknown
      : figure(formatMs(row.roundTripMs), row.roundTripMs, `${row.roundTripMs} ms`);
  }
  return row.status ? statusCell(column, row.status) : unknown;
}

/** What is known of its process, else whether it answers; and since when the other cells are out of date. */
function healthCell(row: MemberRow, view: MemberView | null): Cell {
  if (view && isUnasked(view)) return text(t('membership.unasked.word'), t('membership.unasked.hint'));
  const { at, failure } = row;
  const isSilent = failure !== null && !keepsStatus(row);
  const node = view?.node;
  const { key, named }: Words = node
    ? stateWord(node)
    : { key: isSilent ? 'members.health.silent' : 'members.health.answers', named: {} };
  const word = t(key, named);
  if (row.isStalled && !node) return text(t('members.health.stalled'), t('members.health.stalledHint'));
  if (failure === null) return at === null && !node ? unknown : text(word);
  const reason = row.isUnlisted ? t('members.roleHint.unlisted') : failureSentence(failure);
  return at === null || row.status === null
    ? text(word, reason)
    : text(t('members.health.asOf', { word, at: formatClock(at) }), reason);
}

function statusCell(
  column: Exclude<ColumnId, 'endpoint' | 'name' | 'role' | 'health' | 'roundTrip'>,
  status: MemberStatus,
): Cell {
  const bytes = (value: number) => figure(formatBytes(value), value, `${formatNumber(value)} bytes`);
  const count = (value: string | null) => (value === null ? unknown : figure(formatNumber(value), value));
  const since = (value: Cell | null): Cell => value ?? { kind: 'too-old', since: SINCE[column] ?? '' };
  switch (column) {
    case 'id':
      return text(status.memberId);
    case 'version':
      return text(status.version);
    case 'storageVersion':
      return since(status.storageVersion === null ? null : text(status.storageVersion));
    case 'dbSize':
      return status.dbSize === null ? unknown : bytes(status.dbSize);
    case 'inUse':
      return status.dbSizeInUse === null ? unknown : bytes(status.dbSizeInUse);
    case 'notInUse': {
      if (status.dbSize === null || status.dbSizeInUse === null) return unknown;
      const share = shareNotInUse(status.dbSize, status.dbSizeInUse);
      return figure(`${share}%`, share);
    }
    case 'quota':
      return since(status.dbSizeQuota === null ? null : quotaCell(status.dbSizeQuota));
    case 'raftTerm':
      return count(status.raftTerm);
    case 'raftIndex':
      return count(status.raftIndex);
    case 'appliedIndex':
      return count(status.raftAppliedIndex);
    case 'errors':
      return status.errors.length > 0 ? text(errorsText(status.errors)) : unknown;
    case 'downgradeTarget':
      return since(status.downgrade && (status.downgrade.target ? text(status.downgrade.target) : unknown));
    case 'downgradeEnabled':
      return since(status.downgrade && { kind: 'flag', on: status.downgrade.enabled });
  }
}

/** A cell in words, as copies have it. */
export function cellText(cell: Cell): string {
  if (cell.kind === 'text') return cell.text;
  return cell.kind === 'flag' ? t(cell.on ? 'members.table.yes' : 'members.table.no') : '-';
}

function quotaCell(quota: number): Cell {
  if (quota < 0) return text(t('members.figure.noQuota'), t('members.figure.noQuotaHint'));
  return figure(formatBytes(quota), quota, `${formatNumber(quota)} bytes`);
}
