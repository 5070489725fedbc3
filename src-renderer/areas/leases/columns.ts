import { toText } from '@shared/bytes';
import { type LeaseRow, leaseSorts } from '@shared/contract/leases';
import { leaseText } from '@shared/lease-id';
import { t } from '../../i18n/text';
import { type ListColumns, useColumns } from '../../lists/columns';
import type { CopiedCell } from '../../lists/copies';
import type { Column } from '../../ui/list/columns';
import { formatNumber } from '../../words/format';
import { formatSeconds, isInDoubt, secondsLeft, timeLeft } from './time/lease-time';

export const leaseColumns = ['id', 'remaining', 'granted', 'keys', 'keepAlive', 'firstKey'] as const;
export type LeaseColumn = (typeof leaseColumns)[number];

const looks: Readonly<Record<LeaseColumn, Omit<Column<string>, 'id' | 'title'>>> = {
  id: { width: 126, names: true },
  remaining: { width: 150, grows: 1 },
  granted: { width: 80, figures: true },
  keys: { width: 56, figures: true },
  keepAlive: { width: 96 },
  firstKey: { width: 160, grows: 2 },
};

/** The columns of the leases of a connection; those that end first come first. */
export function useLeaseColumns(): ListColumns<LeaseColumn> {
  const sorts: readonly string[] = leaseSorts;
  const columns = () =>
    leaseColumns.map((id) => ({
      id,
      title: t(`leases.column.${id}`),
      sorts: sorts.includes(id),
      ...looks[id],
    }));
  return useColumns('leases', columns, { by: 'remaining', descending: false });
}

/** How many keys a lease has, in words; '' while it is not known. */
export function keysWords({ keys }: LeaseRow): string {
  if (keys === null) return '';
  return typeof keys === 'string' ? t(`leases.uncounted.${keys}`) : formatNumber(keys);
}

/** The first key of a lease, or the start of a long one; '' when none is known. */
export function firstKeyText({ firstKey }: Pick<LeaseRow, 'firstKey'>): string {
  if (!firstKey) return '';
  return toText(firstKey.key) + (firstKey.size > firstKey.key.length ? '…' : '');
}

/** A cell as it is copied: times in seconds where the value is exact. */
export function leaseCell(
  row: LeaseRow,
  column: LeaseColumn,
  remainingMs: number | null,
  isUnanswered: boolean,
): CopiedCell {
  switch (column) {
    case 'id':
      return { text: leaseText(row.id) };
    case 'remaining':
      return {
        text: timeLeft(remainingMs, isUnanswered),
        value:
          remainingMs === null || isInDoubt(remainingMs, isUnanswered)
            ? null
            : Math.max(0, secondsLeft(remainingMs)),
      };
    case 'granted':
      return {
        text: row.life ? formatSeconds(row.life.grantedTtl) : '',
        value: row.life?.grantedTtl ?? null,
      };
    case 'keys':
      return { text: keysWords(row), value: row.keys };
    case 'firstKey':
      return { text: firstKeyText(row) };
    case 'keepAlive':
      return {
        text: row.keepAlive ? t(`leases.keepAlive.${row.keepAlive.kind}`) : '',
        value: row.keepAlive?.kind ?? null,
      };
  }
}
