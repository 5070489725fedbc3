import { join } from 'node:path';
import { job, type Job } from '@shared/contract/jobs';
import * as v from 'valibot';
import { errorText } from '../base/failure';
import { FileFormat } from '../base/files/file-format';
import { KeptFile } from '../base/files/kept-file';
import type { Log } from '../base/log';

/** `jobs.json`. To change it, see `FileFormat`. */
const format = FileFormat.first(v.object({ jobs: v.array(job) }));

/** The jobs that run, on disk: what is there at the next start was cut short, since the app was killed or closed. */
export class UnderWay {
  /** The jobs that the last app did not finish, as failed ones. */
  readonly cutShort: readonly Job[];
  readonly #file: KeptFile<{ readonly jobs: readonly Job[] }>;
  readonly #log: Log;

  /** Reads the file in the data folder, and forgets what it says, so that it is told once. */
  constructor(dataFolder: string, log: Log) {
    this.#log = log;
    this.#file = new KeptFile({ path: join(dataFolder, 'jobs.json'), format, what: 'jobs', log });
    this.cutShort = (this.#file.content?.jobs ?? []).map(asCutShort);
    if (this.cutShort.length > 0) this.write([]);
  }

  /** Replaces the jobs that run. Never fails: work does not depend on it. */
  write(jobs: readonly Job[]): void {
    try {
      this.#file.write({ jobs });
    } catch (error) {
      this.#log.warn('the jobs under way could not be written', { reason: errorText(error) });
    }
  }
}

/** How far it came and when it ended is not known; its start stands for its end. */
function asCutShort(ran: Job): Job {
  const trouble = { kind: 'failure', failure: { code: 'CUT_SHORT', data: {} } } as const;
  return { ...ran, progress: null, status: { state: 'failed', endedAt: ran.startedAt, trouble } };
}
