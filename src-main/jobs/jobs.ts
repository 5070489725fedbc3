import { isDeepStrictEqual } from 'node:util';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import {
  ENDED_JOBS,
  incompleteCopies,
  type Job,
  type JobKind,
  type JobLog,
  type JobsState,
  type JobStatus,
  workOf,
} from '@shared/contract/jobs';
import { Failure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import { type Live, LiveValue, pause } from '../base/live';
import type { Log } from '../base/log';
import { type JobClock, type JobStart, RunningJob } from './running-job';
import { asCutShort, type UnfinishedJobs } from './unfinished-jobs';

export interface JobsOptions {
  readonly log: Log;
  /** Where the jobs that run are kept, for the next start; nowhere when omitted. */
  readonly unfinished?: UnfinishedJobs;
  readonly clock?: JobClock;
  /** How long `cancel` waits for a job to end; milliseconds. */
  readonly cancelMs?: number;
  /** How long `dispose` waits for all jobs to end; milliseconds. */
  readonly closeMs?: number;
}

/** A job that was started. */
export interface JobHandle<K extends JobKind> {
  readonly id: string;
  /** Resolves to how it ended. Never rejects. */
  readonly ended: Promise<JobStatus<K>>;
}

const CLOCK: JobClock = { monotonic: () => performance.now(), date: () => new Date() };
const CANCEL_MS = 5000;
/** Work cleans up within about a second. The app has 5 s to close, and other parts need their share. */
const CLOSE_MS = 2000;
/** Incomplete copies leave room in the list for the jobs that have just ended. */
const KEPT_COPIES = ENDED_JOBS / 2;

/** A job of any kind, once it runs. */
type AnyJob = Pick<RunningJob<JobKind>, 'state' | 'steps' | 'connection' | 'running' | 'cancel'> & {
  readonly id: string;
  readonly ended: Promise<unknown>;
};

/** The jobs that run, and the latest ones that ended. */
export class Jobs implements Disposable {
  readonly #options: Required<Omit<JobsOptions, 'unfinished'>>;
  readonly #unfinished: UnfinishedJobs | null;
  readonly #state = new LiveValue<JobsState>({ jobs: [] });
  /** In the order they started. */
  #jobs: readonly AnyJob[] = [];
  #closing: Promise<void> | null = null;
  /** The jobs that closing stops in the middle of their changes. */
  #interrupted: readonly AnyJob[] = [];

  constructor({ unfinished, ...options }: JobsOptions) {
    this.#options = { clock: CLOCK, cancelMs: CANCEL_MS, closeMs: CLOSE_MS, ...options };
    this.#unfinished = unfinished ?? null;
    this.#jobs = (unfinished?.left ?? []).slice(-ENDED_JOBS).map(endedBefore);
    this.#publish();
    if (this.#jobs.length > 0) this.#save();
  }

  get state(): Live<JobsState> {
    return this.#state;
  }

  /** How many jobs would leave a part of their changes if they were cancelled now. */
  get halfDone(): number {
    return this.#state.value.jobs.filter(isHalfDone).length;
  }

  /** Whether a job that writes to that connection runs, or is still ending. */
  isWriting(to: ConnectionRef): boolean {
    return this.#state.value.jobs.some(
      ({ kind, status, connection }) =>
        kind in LEAVES_CHANGES && status.state === 'running' && isDeepStrictEqual(connection, to),
    );
  }

  /** Starts a job and returns at once. After `dispose`, the job is cancelled as it starts. */
  run<K extends JobKind>(start: JobStart<K>): JobHandle<K> {
    const { clock, log } = this.#options;
    const job = new RunningJob(start, clock, log);
    this.#jobs = [...this.#jobs, job];
    job.state.onChange(() => this.#publish());
    void job.ended.then(() => {
      this.#save();
      this.#forgetRepeated(job);
      this.#forgetOldest();
    });
    this.#publish();
    this.#save();
    if (this.#closing) job.cancel();
    return { id: job.id, ended: job.ended };
  }

  /** Whether that job is still running. */
  isRunning(id: string): boolean {
    return this.#find(id)?.running ?? false;
  }

  /** The steps of a job; they stay readable after it is dismissed. Throws NOT_FOUND. */
  steps(id: string): Live<JobLog> {
    const job = this.#find(id);
    if (!job) throw new Failure('NOT_FOUND', { what: 'job', name: id });
    return job.steps;
  }

  /**
   * Tells a job to end and waits until it has, for 5 s at most; a job that takes longer stays `cancelling` until it ends.
   * Does nothing when the job has ended or does not exist.
   */
  async cancel(id: string): Promise<void> {
    const job = this.#find(id);
    if (job) await endOf([job], this.#options.cancelMs);
  }

  /** Forgets a job that has ended. Does nothing when it still runs or does not exist. */
  dismiss(id: string): void {
    this.#keep((job) => job.running || job.id !== id);
  }

  /** Forgets all jobs that have ended. */
  dismissEnded(): void {
    this.#keep((job) => job.running);
  }

  /** Cancels the jobs of connections that are gone. They stay in the list. */
  retain(isThere: (connection: ConnectionRef) => boolean): void {
    for (const job of this.#jobs) if (job.connection && !isThere(job.connection)) job.cancel();
  }

  /** Cancels all jobs and waits for them, for 2 s at most. Work that still goes on ends with the process. */
  dispose(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    const { log, closeMs } = this.#options;
    this.#interrupted = this.#jobs.filter(({ state }) => isHalfDone(state.value));
    await endOf(this.#jobs, closeMs);
    for (const { state } of this.#jobs.filter((job) => job.running))
      log.error('a job did not end in time', { job: state.value.id, kind: state.value.kind });
  }

  #find(id: string): AnyJob | null {
    return this.#jobs.find((job) => job.id === id) ?? null;
  }

  /** Keeps for the next start: the jobs that run, those that a failure, close or crash may have left half done, and incomplete copies. */
  #save(): void {
    const copies = this.#keptCopies();
    this.#unfinished?.write(
      this.#jobs.flatMap((job) => {
        const state: Job = job.state.value;
        if (this.#interrupted.includes(job) && state.status.state !== 'done') return asCutShort(state);
        const wasLeftHalfDone = state.kind in LEAVES_CHANGES && state.status.state === 'failed';
        return job.running || wasLeftHalfDone || copies.has(job.id) ? state : [];
      }),
    );
  }

  /** A job that has ended replaces its earlier tries in the list. */
  #forgetRepeated(latest: AnyJob): void {
    const earlier = this.#jobs.slice(0, Math.max(0, this.#jobs.indexOf(latest)));
    const work = workOf(latest.state.value);
    this.#keep((job) => job.running || !earlier.includes(job) || workOf(job.state.value) !== work);
  }

  /** Incomplete copies go last, because a dialog warns of them before it deletes their originals. */
  #forgetOldest(): void {
    const copies = this.#keptCopies();
    const ended = this.#jobs
      .filter((job) => !job.running)
      .toSorted((a, b) => Number(copies.has(a.id)) - Number(copies.has(b.id)));
    const gone = new Set(ended.slice(0, Math.max(0, ended.length - ENDED_JOBS)));
    this.#keep((job) => !gone.has(job));
  }

  /** The IDs of the latest incomplete copies. */
  #keptCopies(): ReadonlySet<string> {
    return new Set(
      incompleteCopies(this.#state.value.jobs)
        .slice(-KEPT_COPIES)
        .map(({ id }) => id),
    );
  }

  #keep(isKept: (job: AnyJob) => boolean): void {
    const kept = this.#jobs.filter(isKept);
    if (kept.length === this.#jobs.length) return;
    this.#jobs = kept;
    this.#publish();
    this.#save();
  }

  #publish(): void {
    this.#state.value = { jobs: this.#jobs.map(({ state }): Job => state.value) };
  }
}

/** The jobs that leave a part of their changes in a cluster when they are cancelled. */
const LEAVES_CHANGES: Readonly<Partial<Record<JobKind, true>>> = {
  applyChange: true,
  removePrefix: true,
  revokeLeases: true,
  rollEtcd: true,
};

/** Whether it is in the middle of changes that the user expects to be finished. */
function isHalfDone({ kind, status }: Job): boolean {
  return kind in LEAVES_CHANGES && status.state === 'running' && !status.cancelling;
}

/** A job from an earlier run of the app. */
function endedBefore(job: Job): AnyJob {
  return {
    id: job.id,
    state: new LiveValue(job),
    steps: new LiveValue<JobLog>({ steps: job.step ? [job.step] : [], dropped: 0 }),
    connection: job.connection,
    running: false,
    cancel: () => undefined,
    ended: Promise.resolve(),
  };
}

/** Cancels jobs and waits for all of them, for `limitMs` at most. */
async function endOf(jobs: readonly AnyJob[], limitMs: number): Promise<void> {
  for (const job of jobs) job.cancel();
  const ended = new AbortController();
  const all = Promise.all(jobs.map((job) => job.ended)).then(() => ended.abort());
  await Promise.race([all, pause(limitMs, ended.signal)]);
}
