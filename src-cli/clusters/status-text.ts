import type { Cluster } from '@shared/contract/local';
import type { MembersReport } from '@shared/contract/members';
import { visibleLine } from '@shared/visible-text';
import { cellOf, cellText, type ColumnId } from '../../src-renderer/areas/members/table/cells';
import { t } from '../../src-renderer/i18n/text';
import { viewNodes } from '../../src-renderer/members/nodes';
import { viewRemoteMembers } from '../../src-renderer/members/remote-members';
import { faultText } from '../../src-renderer/words/faults';
import { headlineWords } from '../../src-renderer/words/headline';
import { membersUpText } from '../../src-renderer/words/members-up';
import { storyOf } from './story';
import { tableLines } from './table';

/** Those of the window's member table that fit a terminal. */
const COLUMNS: readonly ColumnId[] = [
  'name',
  'role',
  'health',
  'endpoint',
  'version',
  'dbSize',
  'raftTerm',
  'raftIndex',
];

/** The headline, the member table, and each member's errors. `cluster` is null for a remote one. */
export function statusText(name: string, cluster: Cluster | null, report: MembersReport): string {
  const views = cluster ? viewNodes(cluster, report) : viewRemoteMembers(report);
  const entries = views.flatMap((view) => (view.row ? { view, row: view.row } : []));
  const [headline = '', ...story] = cluster
    ? [...storyOf({ cluster, report }), ...cluster.faults.map(({ fault }) => faultText(fault))]
    : [headlineWords(report.health.headline).text, ...(report.list ? [membersUpText(report.health)] : [])];
  const table = tableLines(
    COLUMNS.map((column) => t(`members.column.${column}`)),
    entries.map((entry) => COLUMNS.map((column) => cellText(cellOf(column, entry)))),
  );
  const errors = entries.flatMap((entry) => {
    const cell = cellOf('errors', entry);
    return cell.kind === 'text' ? `${entry.view.name}: ${cell.text}` : [];
  });
  const parts = [[`${name}: ${headline}`, ...story], table, errors];
  return parts.flatMap((lines) => (lines.length > 0 ? lines.map(visibleLine).join('\n') : [])).join('\n\n');
}
