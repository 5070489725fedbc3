import { join } from 'node:path';
import { isCutShort, job, type Job } from '@shared/contract/jobs';
import * as v from 'valibot';
import { errorText } from '../base/failure';
import { FileFormat } from '../base/files/file-format';
import { StoredFile } from '../base/files/stored-file';
import type { Log } from '../base/log';
import { firstJob, fromFirstFormat } from './first-format';

/** `jobs.json`. To change it, see `FileFormat`. */
const format = FileFormat.first(v.object({ jobs: v.array(firstJob) })).next(
  v.object({ jobs: v.array(job) }),
  ({ jobs }) => ({ jobs: jobs.map(fromFirstFormat) }),
);

/**
 * Saves the unfinished jobs. A job that is still marked as running at the next start was cut short when the app closed
 * or was killed.
 */
export class UnfinishedJobs {
  /** The jobs that the last app did not finish; all have ended. */
  readonly left: readonly Job[];
  readonly #file: StoredFile<{ readonly jobs: readonly Job[] }>;
  readonly #log: Log;

  /** Reads the file in the data folder. */
  constructor(dataFolder: string, log: Log) {
    this.#log = log;
    this.#file = new StoredFile({ path: join(dataFolder, 'jobs.json'), format, what: 'jobs', log });
    this.left = (this.#file.content?.jobs ?? []).map((each) =>
      // The file has a running job's progress only from some earlier moment.
      each.status.state === 'running' ? asCutShort({ ...each, progress: null }) : each,
    );
  }

  /** Replaces the jobs. Never fails: work does not depend on it. */
  write(jobs: readonly Job[]): void {
    try {
      this.#file.write({ jobs: jobs.map(withoutReason) });
    } catch (error) {
      this.#log.warn('the jobs under way could not be written', { reason: errorText(error) });
    }
  }
}

/** Marks a job as cut short. Its progress is a lower bound, and its start time stands in for the unknown end time. */
export function asCutShort(ran: Job): Job {
  const trouble = { kind: 'failure', failure: { code: 'CUT_SHORT', data: {} } } as const;
  return { ...ran, status: { state: 'failed', endedAt: ran.startedAt, trouble } };
}

/** A failure's data may have bytes, which JSON cannot hold, and its remedy is out of date by the next start. */
function withoutReason(kept: Job): Job {
  if (kept.status.state !== 'failed' || isCutShort(kept.status)) return kept;
  const trouble = { kind: 'failure', failure: { code: 'FAILED_EARLIER', data: {} } } as const;
  return { ...kept, status: { ...kept.status, trouble } };
}
