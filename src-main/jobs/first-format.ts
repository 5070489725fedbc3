import { connectionRef } from '@shared/contract/base/connection-ref';
import { type Job, job, jobProgress, jobTrouble } from '@shared/contract/jobs';
import * as v from 'valibot';

/** In the first format of `jobs.json`, a folder's copy was a kind of job of its own. */
const duplicateFolder = v.object({
  id: v.string(),
  kind: v.literal('duplicateFolder'),
  about: v.object({ prefix: v.string(), target: v.string(), only: v.exactOptional(v.literal('permitted')) }),
  connection: v.nullable(connectionRef),
  source: v.exactOptional(connectionRef),
  startedAt: v.string(),
  progress: v.nullable(jobProgress),
  status: v.variant('state', [
    v.object({ state: v.literal('running'), cancelling: v.boolean() }),
    v.object({
      state: v.literal('done'),
      endedAt: v.string(),
      result: v.object({ copied: v.number(), different: v.exactOptional(v.string()) }),
    }),
    v.object({ state: v.literal('failed'), endedAt: v.string(), trouble: jobTrouble }),
    v.object({ state: v.literal('cancelled'), endedAt: v.string() }),
  ]),
});

export const firstJob = v.union([job, duplicateFolder]);

/** A copy becomes a change that is not in the journal. */
export function fromFirstFormat(old: v.InferOutput<typeof firstJob>): Job {
  if (old.kind !== 'duplicateFolder') return old;
  const { prefix: from, target: to, ...only } = old.about;
  const total = old.progress?.total ?? 0;
  const about = { change: '', action: 'copy', subject: to, total, from, to, ...only } as const;
  const { status } = old;
  const copy = { ...old, kind: 'applyChange', about, step: null } as const;
  if (status.state !== 'done') return { ...copy, status };
  const { copied: written, different: first } = status.result;
  const result = first === undefined ? { written, count: 0 } : { written, count: 1, first };
  return { ...copy, status: { ...status, result } };
}
