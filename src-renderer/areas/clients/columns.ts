import type { Client } from '@shared/contract/clients';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';
import { type ListColumns, useColumns } from '../../lists/columns';
import type { CopiedCell } from '../../lists/copies';
import type { Column } from '../../ui/list/columns';
import { formatAmount, formatBytes, formatNumber } from '../../words/format';
import { processText, showsCalls, stateOf } from './state/client-text';

const ids = [
  'process',
  'state',
  'members',
  'rate',
  'watches',
  'leases',
  'sent',
  'received',
  'connections',
  'calls',
] as const;
type ClientColumn = (typeof ids)[number];

const looks: Readonly<Record<ClientColumn, Omit<Column<string>, 'id' | 'title'>>> = {
  process: { width: 140, grows: 3, names: true },
  state: { width: 100 },
  members: { width: 80, grows: 1 },
  rate: { width: 60, figures: true },
  watches: { width: 68, figures: true },
  leases: { width: 60, figures: true },
  sent: { width: 68, figures: true },
  received: { width: 72, figures: true },
  connections: { width: 92, figures: true, extra: true },
  calls: { width: 72, figures: true, extra: true },
};

export function useClientColumns(): ListColumns<ClientColumn> {
  return useColumns('clients', () =>
    ids.map((id) => ({ id, title: t(`clients.column.${id}`), sorts: true, ...looks[id] })),
  );
}

/** A cell as it is shown, copied and sorted. */
export function clientCell(client: Client, column: ClientColumn): CopiedCell {
  const decoded = (value: number, text: string) =>
    showsCalls(client) ? { text, value } : { text: '–', value: null };
  switch (column) {
    case 'process':
      return { text: processText(client.process) };
    case 'state':
      return { text: stateOf(client).text };
    case 'members':
      return { text: formatList(client.members) };
    case 'rate': {
      const rate = Math.round(client.callsPerSecond * 10) / 10;
      return decoded(rate, formatAmount(rate));
    }
    case 'watches':
    case 'leases':
    case 'calls':
      return decoded(client[column], formatNumber(client[column]));
    case 'sent':
      return { text: formatBytes(client.bytesSent), value: client.bytesSent };
    case 'received':
      return { text: formatBytes(client.bytesReceived), value: client.bytesReceived };
    case 'connections':
      return { text: formatNumber(client.connections), value: client.connections };
  }
}
