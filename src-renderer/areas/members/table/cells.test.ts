import { describe, expect, it } from 'vitest';
import { type MemberView, viewNodes } from '../../../members/nodes';
import { viewRemoteMembers } from '../../../members/remote-members';
import {
  asksForUser,
  killed,
  sampleCluster,
  sampleMembers,
  sampleRow,
  sampleStatus,
  unreachable,
} from '../../../members/sample';
import { cellOf, type ColumnId, columnIds } from './cells';
import { sortedRows } from '../../../lists/sorted';
import { sortValue } from './columns';

const [leading = null] = viewNodes(sampleCluster(), sampleMembers());
const shown = (column: ColumnId, row = sampleRow(0), view: MemberView | null = leading) => {
  const cell = cellOf(column, { row, view });
  return cell.kind === 'text' ? cell.text : cell;
};

describe('the cells of a member', () => {
  it('hold all that a server of 3.6 says', () => {
    expect(Object.fromEntries(columnIds.map((column) => [column, shown(column)]))).toEqual({
      name: 'n1',
      role: 'leader',
      health: 'up',
      errors: { kind: 'unknown' },
      endpoint: 'http://127.0.0.1:2379',
      id: '860aa675ce54c71e',
      version: '3.6.14',
      storageVersion: '3.6.0',
      dbSize: '20 KiB',
      inUse: '16 KiB',
      notInUse: '20%',
      quota: '2 GiB',
      raftTerm: '7',
      raftIndex: '1,204',
      appliedIndex: '1,204',
      downgradeTarget: { kind: 'unknown' },
      downgradeEnabled: { kind: 'flag', on: false },
      roundTrip: '0.4 ms',
    });
  });

  it('say that a member was removed, and do not ask whether it runs', () => {
    const row = sampleRow(0, { ...unreachable, isUnlisted: true });
    const [view = null] = viewRemoteMembers(sampleMembers([row]));
    expect(shown('errors', row, view)).toContain('It was removed');
    expect(cellOf('health', { row, view })).toMatchObject({ exact: shown('errors', row, view) });
  });

  it('say since which version, where a server is too old', () => {
    const old = sampleRow(0, {
      status: sampleStatus(0, { storageVersion: null, dbSizeQuota: null, downgrade: null }),
    });
    for (const column of ['storageVersion', 'quota', 'downgradeTarget', 'downgradeEnabled'] as const) {
      expect(shown(column, old)).toEqual({ kind: 'too-old', since: '3.6' });
    }
  });

  it('know of a member that never answered its endpoint and name, and why it does not', () => {
    const row = sampleRow(1, { ...unreachable, status: null, roundTripMs: null, at: null });
    const known = columnIds.filter((column) => cellOf(column, { row, view: null }).kind !== 'unknown');
    expect(known).toEqual(['name', 'health', 'errors', 'endpoint']);
    const health = cellOf('health', { row, view: null });
    expect(health).toMatchObject({ text: 'no answer' });
    expect('exact' in health && health.exact).toContain('not running');
  });

  it('say of a member that hides its status from this user that it answers', () => {
    const row = sampleRow(1, asksForUser);
    const [view = null] = viewRemoteMembers(sampleMembers([row]));
    expect([shown('role', row, view), shown('health', row, view)]).toEqual(['answers', 'healthy']);
  });

  it('say of a remote member that gets nothing from its leader that it is stalled', () => {
    const row = sampleRow(1, { isStalled: true });
    expect(shown('health', row, viewRemoteMembers(sampleMembers([row]))[0])).toBe('stalled');
  });

  it('say since when the rest is out of date, once a member hides its status', () => {
    const row = sampleRow(0, { ...asksForUser, status: sampleStatus(0) });
    expect(shown('health', row)).toMatch(/^up, last status \d\d:\d\d:\d\d$/);
  });

  it('say what became of a process, and since when the rest is out of date', () => {
    const row = sampleRow(1, unreachable);
    const [, view = null] = viewNodes(sampleCluster([killed, killed, killed]), sampleMembers([row]));
    expect(shown('health', row, view)).toMatch(/^killed, last status \d\d:\d\d:\d\d$/);
  });

  it('have the figure in full where they shorten it', () => {
    expect(cellOf('dbSize', { row: sampleRow(0), view: null })).toMatchObject({ exact: '20,480 bytes' });
    expect(cellOf('quota', { row: sampleRow(0), view: null })).toMatchObject({
      exact: '2,147,483,648 bytes',
    });
  });

  it('say that there is no quota where it is switched off', () => {
    expect(shown('quota', sampleRow(0, { status: sampleStatus(0, { dbSizeQuota: -1 }) }))).toBe('none');
  });

  it('join what a member says is wrong', () => {
    const errors = ['memberID:1 alarm:NOSPACE ', 'etcdserver: no leader'];
    expect(shown('errors', sampleRow(0, { status: sampleStatus(0, { errors }) }))).toBe(
      '1: NOSPACE, etcdserver: no leader',
    );
  });

  it('have only the start of a hundred long errors', () => {
    const errors = Array<string>(100).fill('x'.repeat(500));
    expect(shown('errors', sampleRow(0, { status: sampleStatus(0, { errors }) }))).toHaveLength(501);
  });
});

it('members are sorted by what a column means, and those of which it is not known come last', () => {
  const sizes = [1_048_576, null, 20_480, 9_999];
  const entries = sizes.map((dbSize, index) => {
    return { row: sampleRow(index, { status: sampleStatus(index, { dbSize }) }), view: null };
  });
  const names = (descending: boolean) =>
    sortedRows(entries, { by: 'dbSize', descending }, sortValue).map(({ row }) => row.name);
  expect(names(false)).toEqual(['n4', 'n3', 'n1', 'n2']);
  expect(names(true)).toEqual(['n1', 'n3', 'n4', 'n2']);
  expect(sortedRows(entries, null, sortValue)).toBe(entries);
});
