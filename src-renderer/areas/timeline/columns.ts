import type { MomentRow } from '@shared/contract/timeline';
import { isoOf } from '@shared/micros';
import { t } from '../../i18n/text';
import { type ListColumns, useColumns } from '../../lists/columns';
import type { CopiedCell } from '../../lists/copies';
import type { Column } from '../../ui/list/columns';
import { formatClockMs, formatMicros } from '../../words/format';
import { wordsOf } from '../../words/happening';

export const momentColumns = ['time', 'after', 'node', 'what', 'line'] as const;
export type MomentColumn = (typeof momentColumns)[number];

const looks: Readonly<Record<MomentColumn, Omit<Column<string>, 'id' | 'title'>>> = {
  time: { width: 86 },
  after: { width: 76, figures: true },
  node: { width: 48 },
  what: { width: 160, grows: 1, names: true },
  line: { width: 320, extra: true },
};

/** The columns of the list of events. */
export function useMomentColumns(): ListColumns<MomentColumn> {
  const columns = () =>
    momentColumns.map((id) => ({
      id,
      title: t(`timeline.column.${id}`),
      ...(id === 'after' && { hint: t('timeline.columnHint.after') }),
      ...looks[id],
    }));
  return useColumns('timeline', columns);
}

/** A cell as it is shown and copied. */
export function momentCell(moment: MomentRow, column: MomentColumn): CopiedCell {
  switch (column) {
    case 'time':
      return { text: formatClockMs(isoOf(moment.at)), value: isoOf(moment.at) };
    case 'after':
      return moment.after === null
        ? { text: '' }
        : { text: `+${formatMicros(moment.after)}`, value: moment.after / 1000 };
    case 'node':
      return { text: moment.node };
    case 'what':
      return { text: wordsOf(moment) };
    case 'line':
      return { text: moment.line ?? '' };
  }
}
