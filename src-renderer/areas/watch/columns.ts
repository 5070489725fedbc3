import type { EventRow, WatchRow } from '@shared/contract/watch';
import { leaseText } from '@shared/lease-id';
import { t } from '../../i18n/text';
import { type ListColumns, useColumns } from '../../lists/columns';
import type { CopiedCell } from '../../lists/copies';
import type { Column } from '../../ui/list/columns';
import { formatClockMs, formatNumber } from '../../words/format';
import { shortText } from './event-text';
import { markerText } from './marker-text';

export const eventColumns = ['time', 'revision', 'change', 'key', 'value', 'lease'] as const;
export type EventColumn = (typeof eventColumns)[number];

const looks: Readonly<Record<EventColumn, Omit<Column<string>, 'id' | 'title'>>> = {
  time: { width: 86 },
  revision: { width: 72, figures: true },
  change: { width: 76 },
  key: { width: 140, grows: 2, names: true },
  value: { width: 200, grows: 3 },
  lease: { width: 128, figures: true },
};

/** The columns of every watch log. */
export function useEventColumns(): ListColumns<EventColumn> {
  const columns = () => eventColumns.map((id) => ({ id, title: t(`watch.column.${id}`), ...looks[id] }));
  return useColumns('watch', columns);
}

/** A cell as it is copied. What happened to the watch itself stands in the column of the key. */
export function eventCell(row: WatchRow, column: EventColumn): CopiedCell {
  if (column === 'time') return { text: formatClockMs(row.at), value: row.at };
  if (row.kind === 'marker') return { text: column === 'key' ? markerText(row.marker) : '' };
  return cellOfEvent(row, column);
}

function cellOfEvent(row: EventRow, column: Exclude<EventColumn, 'time'>): CopiedCell {
  switch (column) {
    case 'revision':
      return { text: formatNumber(row.revision), value: row.revision };
    case 'change':
      return { text: t(`watch.change.${row.change}`), value: row.change };
    case 'key':
      return { text: shortText(row.key) };
    case 'value':
      return row.value === null ? { text: '', value: null } : { text: shortText(row.value) };
    case 'lease':
      return row.lease === null ? { text: '', value: null } : { text: leaseText(row.lease) };
  }
}
