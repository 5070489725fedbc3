import { Failure } from '../../base/failure';
import { isDone, isUntouched, type Present, readPresent } from '../cluster/present';
import type { JournalEntry } from '../journal/entry';
import { type Content, holds, type KeyWrite, previousOf } from '../rows/row';
import type { Rows } from '../rows/rows';
import type { Wanted } from './draft';
import type { Planned, Planning } from './planner';

/** Plans the reverse of what a change has written. It goes by values and leases, so it needs none of etcd's history. */
export async function planUndo(id: string, planning: Planning): Promise<Planned> {
  const entry = planning.journal.ended(id);
  const { undo } = entry.change;
  if (!entry.rows || (undo !== 'possible' && undo !== 'undone')) throw new Failure('CANNOT_UNDO', {});
  const rows = held(entry.rows.retain(), planning);
  const written = rows.where((index) => rows.is(index, 'written') || entry.unsure.has(index));
  const { target, draft } = begin(entry, planning);
  [draft.total, draft.fromPrefix] = [written.length, rows.keys.prefix];
  for await (const part of readPresent(target, rows, written, planning.signal)) {
    // A row that got no answer may never have arrived.
    const arrived = part.filter((each) => rows.is(each.index, 'written') || !isOpen(each, rows));
    await draft.add(arrived.map(reverseOf));
  }
  return { kind: 'undo', target, draft, undoes: id };
}

/** Plans the rest of a change. Its keys tell what was done, so a kill of the app loses nothing. */
export async function planResume(id: string, planning: Planning): Promise<Planned> {
  const { journal, signal } = planning;
  const entry = journal.ended(id);
  if (!entry.rows && !journal.saved.has(id)) throw new Failure('CHANGE_GONE', {});
  const rows = held(entry.rows?.retain() ?? (await journal.saved.rowsOf(id, signal)), planning);
  const isOwn = rows === entry.rows;
  const { target, draft } = begin(entry, planning);
  [draft.total, draft.fromPrefix] = [rows.length, rows.fromKeys.prefix];
  let written = 0;
  for await (const part of readPresent(target, rows, rows.checked(), signal)) {
    for (const each of part) {
      if ((!isOwn || entry.unsure.has(each.index)) && isDone(each)) rows.set(each.index, 'written', true);
      if (rows.is(each.index, 'written')) written++;
    }
    await draft.add(part.map((each) => restOf(each, rows.is(each.index, 'written'))));
  }
  if (entry.change.state === 'cutShort') {
    journal.update(entry, { written, state: 'incomplete' });
    journal.saved.note(entry);
  }
  const { kind, undoes } = entry.change;
  return { kind, target, draft, undoes, origin: entry.origin, resumes: entry };
}

function held(rows: Rows, { opened }: Planning): Rows {
  opened.defer(() => rows.release());
  return rows;
}

function begin({ change, cluster }: JournalEntry, planning: Planning) {
  const target = planning.targetOf(change.connection, cluster);
  return { target, draft: planning.draftFor(target) };
}

function isOpen({ index, row, now, fromNow }: Present, rows: Rows): boolean {
  if (row.from && !isUntouched(fromNow, row.from.before)) return false;
  return rows.is(index, 'waits') || isUntouched(now, row.before);
}

function contentBefore({ before }: KeyWrite): Content | null {
  if (before?.value === null) throw new Failure('CANNOT_UNDO', {});
  return before && { value: before.value, lease: before.lease };
}

/** The reverse of a move is a move back, which leaves behind what it had overwritten. */
function reverseOf({ row, now, fromNow }: Present): Wanted {
  const back = { key: row.key, before: previousOf(now), after: contentBefore(row) };
  const collision = holds(now, row.after) ? null : 'changed';
  if (!row.from) return { ...back, from: null, collision };
  const { key, after } = row.from;
  const isOccupied = !holds(fromNow, after);
  return {
    key,
    before: previousOf(fromNow),
    after: contentBefore(row.from),
    from: back,
    collision: collision ?? (isOccupied ? (after ? 'changed' : 'occupied') : null),
  };
}

function restOf(present: Present, isWritten: boolean): Wanted {
  const { row, now, fromNow } = present;
  const from = row.from && { ...row.from, before: previousOf(fromNow) };
  const rest = { key: row.key, before: previousOf(now), after: row.after, from };
  if (isWritten || isDone(present)) return { ...rest, isDone: true };
  // A value that has changed since is moved as it is now.
  if (row.from && !isUntouched(fromNow, row.from.before))
    return { ...rest, after: fromNow ?? row.after, collision: 'changed' };
  if (isUntouched(now, row.before)) return rest;
  return { ...rest, collision: row.before ? 'changed' : 'occupied' };
}
