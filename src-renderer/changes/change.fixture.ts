import type { FailureValue } from '@shared/contract/base/failures';
import type { Change, PlanRow, ReadyPlan, RowCounts } from '@shared/contract/changes';
import type { JobOf, JobStatus } from '@shared/contract/jobs';
import { sampleCluster, up } from '../members/sample';

export const bytes = (text: string) => new TextEncoder().encode(text);
export const production = { kind: 'local', cluster: 'p' } as const;
export const staging = { kind: 'local', cluster: 's' } as const;
export const clusters = [
  { ...sampleCluster([up]), id: 'p', name: 'production' },
  { ...sampleCluster([up]), id: 's', name: 'staging' },
  { ...sampleCluster([up]), id: 'k', name: 'control' },
];
const AT = '2026-11-27T12:00:00.000Z';

export function counts(some: Partial<RowCounts>): RowCounts {
  return { new: 0, changed: 0, removed: 0, collision: 0, equal: 0, ...some };
}

/** A comparison with one new, one changed and one removed key, to be changed by a test. */
export function planOf(change: Partial<ReadyPlan> = {}): ReadyPlan {
  return {
    phase: 'ready',
    plan: 'p1',
    kind: 'compare',
    connection: production,
    counts: counts({ new: 1, changed: 1, removed: 1, equal: 7 }),
    checked: counts({ new: 1, changed: 1, removed: 1 }),
    writing: { kind: 'transaction' },
    canUndo: true,
    isStopped: false,
    withoutLease: 0,
    sourceRevision: '9',
    isPartial: false,
    ...change,
  };
}

export function rowOf(index: number, kind: PlanRow['kind'], key: string, from?: string): PlanRow {
  const names = { key: bytes(key), from: from === undefined ? null : bytes(from) };
  return { index, kind, ...names, isChecked: true, before: null, after: null };
}

export function changeOf(change: Partial<Change> = {}): Change {
  return {
    id: 'c1',
    kind: 'compare',
    connection: production,
    subject: '/app/',
    at: AT,
    written: 3,
    total: 3,
    state: 'done',
    undo: 'possible',
    undoes: null,
    job: 'j1',
    ...change,
  };
}

export const done = (written: number): JobStatus<'applyChange'> => ({
  state: 'done',
  endedAt: AT,
  result: { written, count: 0 },
});

export const failed = (failure: FailureValue): JobStatus<'applyChange'> => ({
  state: 'failed',
  endedAt: AT,
  trouble: { kind: 'failure', failure },
});

export const keysChanged: FailureValue = {
  code: 'KEYS_CHANGED',
  data: { count: 3, keys: ['/app/a', '/app/b'] },
};

/** The job of `changeOf()`, after it has written `written` keys. */
export function changeJob(status: JobStatus<'applyChange'>, written = 0): JobOf<'applyChange'> {
  return {
    id: 'j1',
    kind: 'applyChange',
    about: { change: 'c1', action: 'compare', subject: '/app/', total: 3 },
    connection: production,
    startedAt: AT,
    progress: { done: written, total: 3, unit: 'keys', rate: null, leftMs: null },
    step: null,
    status,
  };
}
