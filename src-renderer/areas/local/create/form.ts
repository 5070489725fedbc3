import { clusterName, type ClusterTuning, type CreateCluster } from '@shared/contract/local';
import type { FailureCode, FailureValue } from '@shared/contract/base/failures';
import type { ClusterSecurity } from '@shared/contract/local-security';
import { DEFAULT_SIZE } from '@shared/local/defaults';
import * as v from 'valibot';
import type { Words } from '../../../i18n/text';
import { defineKeptForm } from '../../../ui/form/kept-form';
import { isWhole, numberIn, type TypedNumber } from '../../../ui/form/typed-number';

/** The input of the fields for a cluster's tuning; numbers may be missing while the user types. */
export interface TuningDraft {
  readonly heartbeatMs: TypedNumber;
  readonly electionMs: TypedNumber;
  /** In `quotaUnit`; null means etcd's default. */
  readonly quota: TypedNumber;
  readonly quotaUnit: 'MiB' | 'GiB';
  readonly snapshotCount: TypedNumber;
  readonly compaction: 'off' | 'periodic' | 'revision';
  readonly retention: string;
  /** One flag per line. */
  readonly extraFlags: string;
}

/** The input of the form for a new cluster. */
export interface Draft extends TuningDraft {
  readonly name: string;
  readonly size: TypedNumber;
  /** Path of an installed etcd; '' means the preferred one. */
  readonly etcdPath: string;
  readonly firstPort: TypedNumber;
  readonly security: ClusterSecurity;
}

export type DraftField = Exclude<keyof Draft, 'quotaUnit' | 'compaction' | 'security'>;

/** etcd's own defaults; the name is suggested by the engine. */
export const emptyDraft: Draft = {
  name: '',
  size: DEFAULT_SIZE,
  etcdPath: '',
  heartbeatMs: 100,
  electionMs: 1000,
  quota: null,
  quotaUnit: 'GiB',
  snapshotCount: null,
  compaction: 'off',
  retention: '1h',
  extraFlags: '',
  firstPort: null,
  security: 'none',
};

/** etcd refuses an election timeout below five heartbeats (`etcd --help`, --election-timeout). */
export function minimumElectionMs(heartbeatMs: number): number {
  return heartbeatMs * 5;
}

const UNIT = { MiB: 2 ** 20, GiB: 2 ** 30 };

type Problems = Partial<Record<DraftField, Words>>;

/** The problem of each number that is outside its range. */
function outOfRange(
  ...numbers: readonly (readonly [DraftField, TypedNumber, min: number, max: number])[]
): Problems {
  const problems: Problems = {};
  for (const [field, typed, min, max] of numbers)
    if (!isWhole(typed, min, max)) problems[field] = { key: 'local.create.range', named: { min, max } };
  return problems;
}

/** What the form itself sees wrong with a tuning, by field; empty when it can be sent. */
export function tuningProblems(draft: TuningDraft): Readonly<Problems> {
  const { heartbeatMs, electionMs, compaction, retention } = draft;
  const problems = outOfRange(
    ['heartbeatMs', heartbeatMs, 1, 10_000],
    ['electionMs', electionMs, 5, 50_000],
    // These two may be empty.
    ['quota', draft.quota ?? 1, 1, 1_000_000],
    ['snapshotCount', draft.snapshotCount ?? 1, 1, 1_000_000_000],
  );
  if (!problems.electionMs && typeof heartbeatMs === 'number' && typeof electionMs === 'number') {
    const min = minimumElectionMs(heartbeatMs);
    if (electionMs < min) problems.electionMs = { key: 'local.create.electionShort', named: { min } };
  }
  if (compaction === 'periodic' && !/^\d+[hms]$/.test(retention)) {
    problems.retention = { key: 'local.create.retention.periodic', named: {} };
  }
  if (compaction === 'revision' && !/^\d+$/.test(retention)) {
    problems.retention = { key: 'local.create.retention.revision', named: {} };
  }
  return problems;
}

/** The same for a new cluster. */
export function problemsOf(draft: Draft): Readonly<Problems> {
  const problems = outOfRange(
    ['size', draft.size, 1, 9],
    ['firstPort', draft.firstPort ?? 1024, 1024, 65_535 - 2 * (numberIn(draft.size) ?? 1)],
  );
  if (!v.is(clusterName, draft.name)) {
    problems.name = {
      key: /[/\\]/.test(draft.name) ? 'local.create.nameSigns' : 'local.create.nameEmpty',
      named: {},
    };
  }
  return { ...problems, ...tuningProblems(draft) };
}

/** A tuning in the engine's format; null while it has problems. */
export function tuningOf(draft: TuningDraft): ClusterTuning | null {
  const { heartbeatMs, electionMs } = draft;
  if (Object.keys(tuningProblems(draft)).length > 0) return null;
  if (typeof heartbeatMs !== 'number' || typeof electionMs !== 'number') return null;
  return {
    heartbeatMs,
    electionMs,
    quotaBytes: (numberIn(draft.quota) ?? 0) * UNIT[draft.quotaUnit],
    snapshotCount: numberIn(draft.snapshotCount),
    autoCompaction:
      draft.compaction === 'off' ? null : { mode: draft.compaction, retention: draft.retention },
    extraFlags: flagsIn(draft.extraFlags),
  };
}

/** The fields of a saved tuning. Its quota is rounded up to whole MiB. */
export function draftOf({ quotaBytes, autoCompaction, extraFlags, ...numbers }: ClusterTuning): TuningDraft {
  const quotaUnit = quotaBytes % UNIT.GiB === 0 ? 'GiB' : 'MiB';
  return {
    ...numbers,
    quota: quotaBytes === 0 ? null : Math.ceil(quotaBytes / UNIT[quotaUnit]),
    quotaUnit,
    compaction: autoCompaction?.mode ?? 'off',
    retention: autoCompaction?.retention ?? emptyDraft.retention,
    extraFlags: extraFlags.join('\n'),
  };
}

/** The draft in the engine's format; null while it has problems. */
export function inputOf(draft: Draft): CreateCluster | null {
  const [{ size }, tuning] = [draft, tuningOf(draft)];
  if (!tuning || typeof size !== 'number' || Object.keys(problemsOf(draft)).length > 0) return null;
  return {
    name: draft.name.trim(),
    size,
    etcdPath: draft.etcdPath === '' ? null : draft.etcdPath,
    tuning,
    firstPort: numberIn(draft.firstPort),
    security: draft.security,
  };
}

/** The flags of a text that has one on each line, or several as on a command line. */
function flagsIn(text: string): string[] {
  return text
    .split(/\n|\s(?=--[a-z])/)
    .map((line) => line.trim())
    .filter((line) => line !== '');
}

const INPUT_FIELDS: Readonly<Record<string, DraftField>> = {
  name: 'name',
  size: 'size',
  etcdPath: 'etcdPath',
  firstPort: 'firstPort',
  heartbeatMs: 'heartbeatMs',
  electionMs: 'electionMs',
  quotaBytes: 'quota',
  snapshotCount: 'snapshotCount',
  autoCompaction: 'retention',
  extraFlags: 'extraFlags',
};

const FAILURE_FIELDS: { readonly [C in FailureCode]?: DraftField } = {
  NAME_TAKEN: 'name',
  ELECTION_TIMEOUT_TOO_SHORT: 'electionMs',
  FLAG_REFUSED: 'extraFlags',
  PORT_TAKEN: 'firstPort',
  NO_FREE_PORTS: 'firstPort',
  ETCD_MISSING: 'etcdPath',
  ETCD_GONE: 'etcdPath',
  ETCD_UNUSABLE: 'etcdPath',
  ETCD_TOO_OLD: 'etcdPath',
  WRONG_ARCHITECTURE: 'etcdPath',
};

/** The field that a failure of the engine belongs to; null when it belongs to none. */
export function fieldOf(failure: FailureValue): DraftField | null {
  if (failure.code === 'NOT_FOUND') return failure.data.what === 'etcd' ? 'etcdPath' : null;
  if (failure.code !== 'BAD_INPUT') return FAILURE_FIELDS[failure.code] ?? null;
  const [first = '', second = ''] = failure.data.field.split('.');
  return INPUT_FIELDS[first === 'tuning' ? second : first] ?? null;
}

/** Whether a field is in the advanced section, which starts folded. */
export function isAdvanced(field: DraftField): boolean {
  return field !== 'name' && field !== 'size' && field !== 'etcdPath';
}

/** The edited tuning of each cluster; null until the user types. */
export const useTuningForms = defineKeptForm('tuning', (): { typed: TuningDraft | null } => ({
  typed: null,
}));
