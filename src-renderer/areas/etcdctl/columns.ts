import type { CommandRow } from '@shared/contract/etcdctl';
import { visibleLine } from '@shared/visible-text';
import { failureText } from '../../i18n/failure-text';
import { t } from '../../i18n/text';
import { type ListColumns, useColumns } from '../../lists/columns';
import type { CopiedCell } from '../../lists/copies';
import type { Column } from '../../ui/list/columns';
import { formatClock } from '../../words/format';

export const commandColumns = ['time', 'result', 'area', 'command'] as const;
export type CommandColumn = (typeof commandColumns)[number];

const looks: Readonly<Record<CommandColumn, Omit<Column<string>, 'id' | 'title'>>> = {
  time: { width: 56 },
  result: { width: 40 },
  area: { width: 56 },
  command: { width: 200, grows: 1, names: true },
};

/** The columns of the etcdctl log. */
export function useCommandColumns(): ListColumns<CommandColumn> {
  const columns = () => commandColumns.map((id) => ({ id, title: t(`etcdctl.column.${id}`), ...looks[id] }));
  return useColumns('etcdctl', columns);
}

/** How a command ended, as a sentence. */
export function resultWords({ failure }: CommandRow): string {
  if (!failure) return t('etcdctl.ok');
  if (failure.code === 'CANCELLED' || failure.code === 'NOT_SENT') return t('etcdctl.partlyDone');
  const { what } = failureText(failure);
  return failure.code === 'OUTCOME_UNKNOWN' ? what : t('etcdctl.failed', { what });
}

/** A cell as it is copied; a long command has only its start. */
export function commandCell(row: CommandRow, column: CommandColumn): CopiedCell {
  switch (column) {
    case 'time':
      return { text: formatClock(row.at), value: row.at };
    case 'result':
      return { text: resultWords(row), value: row.failure?.code ?? null };
    case 'area':
      return { text: t(`etcdctl.areas.${row.area}`), value: row.area };
    case 'command':
      return { text: visibleLine(row.start) + (row.length > row.start.length ? '…' : '') };
  }
}
