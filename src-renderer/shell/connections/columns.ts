import type { Connection } from '../../connection/current';
import { t } from '../../i18n/text';
import type { CopiedCell } from '../../lists/copies';
import type { Column } from '../../ui/list/columns';
import { formatBytes } from '../../words/format';
import type { Known } from './overview';

export const connectionColumns = [
  'name',
  'state',
  'leader',
  'version',
  'size',
  'alarms',
  'endpoints',
  'place',
  'user',
] as const;
export type ConnectionColumn = (typeof connectionColumns)[number];

const looks: Readonly<Record<ConnectionColumn, Omit<Column<string>, 'id' | 'title'>>> = {
  name: { width: 130, grows: 2, names: true },
  place: { width: 64 },
  state: { width: 150 },
  leader: { width: 84, grows: 1 },
  size: { width: 72, figures: true },
  alarms: { width: 84 },
  endpoints: { width: 120, grows: 3 },
  version: { width: 64 },
  user: { width: 80, extra: true },
};

export function columnsOfConnections(): readonly Column<ConnectionColumn>[] {
  return connectionColumns.map((id) => ({
    id,
    title: t(`shell.connection.column.${id}`),
    sorts: true,
    ...looks[id],
  }));
}

/** A cell, as text and as it is copied. */
export function connectionCell(each: Connection, column: ConnectionColumn, known: Known): CopiedCell {
  switch (column) {
    case 'name':
      return { text: each.name };
    case 'place':
      return { text: t(`shell.connection.place.${each.kind}`), value: each.kind };
    case 'state':
      return { text: known.state };
    case 'leader':
      return { text: known.leader };
    case 'size':
      return { text: known.dbSize === null ? '' : formatBytes(known.dbSize), value: known.dbSize };
    case 'alarms':
      return { text: known.alarms };
    case 'endpoints':
      return { text: addressesOf(each).join(',') };
    case 'version':
      return { text: known.version };
    case 'user':
      return { text: each.kind === 'remote' ? (each.remote.user ?? '') : '' };
  }
}

function addressesOf(each: Connection): readonly string[] {
  if (each.kind === 'snapshot') return [each.snapshot.path ?? ''];
  return each.kind === 'local' ? each.cluster.nodes.map((node) => node.clientUrl) : each.remote.endpoints;
}
