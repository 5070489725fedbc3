import { randomUUID } from 'node:crypto';
import { prefixEnd } from '@shared/bytes';
import type { JobResult } from '@shared/contract/jobs';
import { type Recorder, recorded } from '../base/etcdctl/recorder';
import { isFailure } from '../base/failure';
import { namingPermitted } from '../etcd/calls/grants';
import type { Jobs } from '../jobs/jobs';
import type { JobReport } from '../jobs/running-job';
import { writeAll } from './applying/batches';
import { commandOf } from './applying/command';
import { Run } from './applying/run';
import { writeTransaction } from './applying/transaction';
import type { JournalEntry } from './journal/entry';
import type { Journal } from './journal/journal';
import type { Approved } from './plan';
import { keyText } from './rows/naming';

export interface ApplyNeeds {
  readonly journal: Journal;
  readonly jobs: Pick<Jobs, 'run'>;
  readonly commands: Recorder;
}

export interface Started {
  readonly job: string;
  readonly change: string;
}

/** How often the journal and the saved change hear of a job's progress. Milliseconds. */
const NOTE_MS = 1000;

/** Starts the job that writes the checked rows of a plan. The plan may be disposed of afterwards. */
export async function startApplying(plan: Approved, needs: ApplyNeeds): Promise<Started> {
  const { journal, jobs } = needs;
  const { kind, target, resumes } = plan;
  const rows = await plan.rows.onlyChecked();
  const [id, subject, total] = [randomUUID(), keyText(rows.keys.prefix), rows.length];
  const origin = plan.origin ?? null;
  const entry: JournalEntry = {
    change: {
      ...{ id, kind, subject, total, connection: target.connection, at: new Date().toISOString() },
      written: 0,
      state: 'running',
      undo: plan.canUndo ? 'possible' : 'tooLarge',
      undoes: plan.undoes ?? null,
      job: null,
    },
    rows,
    unsure: new Set(),
    cluster: { ...target.expected, revision: target.revision },
    origin,
    isRangeBusy: false,
  };
  const isWhole = plan.rows.where((index) => plan.rows.kindAt(index) !== 'equal').length === total;
  journal.add(entry);
  const job = jobs.run({
    kind: 'applyChange',
    about: {
      change: id,
      action: kind,
      subject,
      total,
      ...(origin && { from: origin.from, to: origin.to }),
      ...(origin?.isPartial && { only: 'permitted' }),
    },
    connection: target.connection,
    ...(origin && { source: origin.connection }),
    work: async (report) => {
      let isComplete = false;
      try {
        const result = await apply({ ...plan, rows }, entry, report, needs);
        isComplete = result.count === 0;
        return result;
      } catch (error) {
        entry.isRangeBusy = isFailure(error) && error.code === 'RANGE_BUSY';
        throw error;
      } finally {
        end(entry, isComplete, resumes !== undefined, journal);
        if (isComplete && isWhole) noteUndone(entry, journal);
      }
    },
  });
  journal.update(entry, { job: job.id });
  return { job: job.id, change: id };
}

async function apply(
  plan: Approved,
  entry: JournalEntry,
  { signal, step, progress }: JobReport<'applyChange'>,
  { journal, commands }: ApplyNeeds,
): Promise<JobResult<'applyChange'>> {
  const { rows, target, layout } = plan;
  if (layout.kind === 'batches') step('batches', { batches: layout.batches });
  else step('transaction', {});
  let [written, notedAt] = [0, performance.now()];
  const onWritten = (count: number) => {
    written += count;
    progress({ done: written, total: rows.length, unit: 'keys' });
    entry.change = { ...entry.change, written };
    if (performance.now() - notedAt < NOTE_MS) return;
    notedAt = performance.now();
    journal.update(entry, {});
    journal.saved.note(entry);
  };
  onWritten(0);
  if (rows.length > 0) await journal.saved.save(entry, rows, signal);
  if (plan.resumes) supersede(plan.resumes, journal);
  if (rows.length === 0) return { written, count: 0 };
  const run = new Run(target, rows, entry.unsure, {
    signal,
    onWritten,
    onSettling: () => step('settling', {}),
  });
  const action = { connection: target.connection, area: 'keys', command: commandOf(rows) } as const;
  const { prefix } = rows.keys;
  await recorded(commands, { ...action, isPartlyDone: () => written > 0 }, () =>
    namingPermitted(target.client, { key: prefix, rangeEnd: prefixEnd(prefix) }, () =>
      write(run, plan, signal).catch((error: unknown) => {
        throw run.failureFor(error);
      }),
    ),
  );
  const { count, keys } = run.conflicts.data;
  return { written, count, ...(keys[0] !== undefined && { first: keys[0] }) };
}

async function write(run: Run, { target, layout, limits }: Approved, signal: AbortSignal): Promise<void> {
  await target.client.held.holdJob('Txn', signal);
  await run.check();
  if (layout.kind === 'batches') return writeAll(run, layout.size, limits, signal);
  return writeTransaction(run, layout.kind === 'nested' ? layout : null, signal);
}

/** A change that goes on leaves the rest to its successor, and keeps only what it has written itself. */
function supersede(earlier: JournalEntry, journal: Journal): void {
  const { written, undo } = earlier.change;
  if (written === 0 || undo === 'earlierRun') journal.remove(earlier);
  else journal.update(earlier, { state: 'done', total: written });
}

function end(entry: JournalEntry, isComplete: boolean, isResumed: boolean, journal: Journal): void {
  const { id, written } = entry.change;
  const state = isComplete ? 'done' : entry.unsure.size > 0 ? 'cutShort' : 'incomplete';
  const isUntouched = written === 0 && state !== 'cutShort';
  // A change that has written nothing is simply made again, unless it is the rest of another one.
  if (isUntouched && (isComplete || !(isResumed || entry.isRangeBusy))) {
    journal.remove(entry);
    return;
  }
  entry.rows?.settle();
  journal.update(entry, { state });
  if (isUntouched && !isResumed) journal.saved.remove(id);
  journal.saved.note(entry);
}

/** A change that is undone does not go on. Undoing an undo brings the first change back, and so on. */
function noteUndone({ change }: JournalEntry, journal: Journal): void {
  let isUndone = true;
  for (let id = change.undoes; id !== null; isUndone = !isUndone) {
    const entry = journal.find(id);
    if (!entry) return;
    if (entry.rows) journal.update(entry, { undo: isUndone ? 'undone' : 'possible', state: 'done' });
    id = entry.change.undoes;
  }
}
