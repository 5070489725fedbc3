import type { CallLogRow, CallRow } from '@shared/contract/clients';
import { grpcStatusName } from '@shared/etcd/grpc-status';
import { leaseText } from '@shared/lease-id';
import { rangeText } from '../../../i18n/range-text';
import { t } from '../../../i18n/text';
import { type ListColumns, useColumns } from '../../../lists/columns';
import type { CopiedCell } from '../../../lists/copies';
import type { Column } from '../../../ui/list/columns';
import { formatClock, formatClockMs, formatMs, formatNumber } from '../../../words/format';
import { processText } from '../state/client-text';

const ids = ['time', 'client', 'member', 'method', 'key', 'duration', 'result', 'revision'] as const;
export type CallColumn = (typeof ids)[number];

const looks: Readonly<Record<CallColumn, Omit<Column<string>, 'id' | 'title'>>> = {
  time: { width: 86 },
  client: { width: 110, grows: 3 },
  member: { width: 56 },
  method: { width: 100, names: true },
  key: { width: 100, grows: 4, names: true },
  duration: { width: 64, figures: true },
  result: { width: 80, grows: 2, names: true },
  revision: { width: 72, figures: true, extra: true },
};

export function useCallColumns(): ListColumns<CallColumn> {
  return useColumns('calls', () =>
    ids.map((id) => ({ id, title: t(`clients.log.column.${id}`), ...looks[id] })),
  );
}

/** A cell as it is shown and copied. A gap in the log stands in the column of the key. */
export function callCell(row: CallLogRow, column: CallColumn): CopiedCell {
  if (column === 'time') return { text: formatClockMs(row.at), value: row.at };
  if (row.kind !== 'call') return { text: column === 'key' ? gapText(row) : '' };
  switch (column) {
    case 'client':
      return { text: processText(row.process) };
    case 'member':
    case 'method':
      return { text: row[column] };
    case 'key':
      return { text: subjectText(row) };
    case 'duration':
      return { text: formatMs(row.durationMs), value: row.durationMs };
    case 'result':
      return { text: resultText(row) };
    case 'revision':
      return { text: row.revision === null ? '' : formatNumber(row.revision), value: row.revision };
  }
}

function subjectText({ range, lease }: CallRow): string {
  if (range) return rangeText(range);
  return lease === null ? '' : t('clients.log.lease', { id: leaseText(lease) });
}

function resultText({ status, message }: CallRow): string {
  const name = typeof status === 'number' ? grpcStatusName(status) : t(`clients.log.status.${status}`);
  return message ? `${name}: ${message}` : name;
}

function gapText(gap: Exclude<CallLogRow, CallRow>): string {
  return gap.kind === 'skipped'
    ? t('clients.log.skipped', { n: formatNumber(gap.calls) }, gap.calls)
    : t('clients.log.unobserved', { since: formatClock(gap.since) });
}
