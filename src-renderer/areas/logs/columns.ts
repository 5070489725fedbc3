import type { LogRow } from '@shared/contract/logs';
import { t } from '../../i18n/text';
import { type ListColumns, useColumns } from '../../lists/columns';
import type { CopiedCell } from '../../lists/copies';
import type { Column } from '../../ui/list/columns';
import { formatClockMs } from '../../words/format';
import { fieldsLine, messageLine } from './line';

export const logColumns = ['time', 'node', 'level', 'message', 'caller'] as const;
export type LogColumn = (typeof logColumns)[number];

const looks: Readonly<Record<LogColumn, Omit<Column<string>, 'id' | 'title'>>> = {
  time: { width: 86 },
  node: { width: 48 },
  level: { width: 48 },
  message: { width: 200, grows: 1, names: true },
  caller: { width: 180, extra: true },
};

/** The columns of the log. The node is one of them while there are several. */
export function useLogColumns(hasNodes: () => boolean): ListColumns<LogColumn> {
  const columns = () => logColumns.map((id) => ({ id, title: t(`logs.column.${id}`), ...looks[id] }));
  return useColumns('logs', () => columns().filter(({ id }) => id !== 'node' || hasNodes()));
}

/** A cell as it is copied. */
export function logCell(row: LogRow, column: LogColumn): CopiedCell {
  switch (column) {
    case 'time':
      return { text: formatClockMs(row.at), value: row.at };
    case 'node':
      return { text: row.node };
    case 'level':
      return { text: t(`logs.levelWord.${row.level}`), value: row.level };
    case 'message':
      return { text: [messageLine(row), fieldsLine(row)].filter((part) => part !== '').join('  ') };
    case 'caller':
      return { text: row.caller ?? '', value: row.caller };
  }
}
