import { randomUUID } from 'node:crypto';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type {
  Job,
  JobAbout,
  JobKind,
  JobLog,
  JobOf,
  JobResult,
  JobStatus,
  JobStep,
  JobSteps,
} from '@shared/contract/jobs';
import { causeText, errorText, Failure } from '../base/failure';
import { type Live, LiveValue } from '../base/live';
import type { Log } from '../base/log';
import { type Count, ProgressMeter } from './progress-meter';

/** A job to run. */
export interface JobStart<K extends JobKind> {
  readonly kind: K;
  readonly about: JobAbout<K>;
  /** The connection it works on; null when it works on none. */
  readonly connection: ConnectionRef | null;
  /** The connection that a copy reads from. */
  readonly source?: ConnectionRef;
  /**
   * Does the work. A `Failure` that it throws is why the job failed; anything else is a bug. After the signal it must clean
   * up and end soon: whatever it throws then counts as cancelled. If it returns all the same, the job is done.
   */
  readonly work: (report: JobReport<K>) => Promise<JobResult<K>>;
}

/** How the work reports what it does, and hears that it should end. Cheap: report as often as something happens. */
export interface JobReport<K extends JobKind> {
  readonly signal: AbortSignal;
  /** Pass null when there is nothing left to measure. */
  readonly progress: (count: Count | null) => void;
  readonly step: <C extends keyof JobSteps<K>>(code: C, data: JobSteps<K>[C]) => void;
}

export interface JobClock {
  /** Milliseconds; never goes back. */
  readonly monotonic: () => number;
  readonly date: () => Date;
}

/** How many steps are kept. A window that shows them gets all of them at each change. */
export const KEPT_STEPS = 200;

/** One job, from its start until it is dismissed. It runs whether or not anybody waits for it. */
export class RunningJob<K extends JobKind> {
  readonly id = randomUUID();
  /** Resolves when the work has ended, to how it ended. Never rejects. */
  readonly ended: Promise<JobStatus<K>>;
  readonly #abort = new AbortController();
  /** Without its work, which may hold all keys of a cluster. */
  readonly #start: Omit<JobStart<K>, 'work'>;
  readonly #meter: ProgressMeter;
  readonly #started: { readonly date: Date; readonly monotonic: number };
  readonly #state: LiveValue<Job>;
  readonly #steps = new LiveValue<JobLog>({ steps: [], dropped: 0 });
  #status: JobStatus<K> = { state: 'running', cancelling: false };

  /** Starts the work at once. */
  constructor(
    { work, ...start }: JobStart<K>,
    private readonly clock: JobClock,
    private readonly log: Log,
  ) {
    this.#start = start;
    this.#meter = new ProgressMeter(clock.monotonic, () => this.#tell());
    this.#started = { date: clock.date(), monotonic: clock.monotonic() };
    this.#state = new LiveValue(this.#snapshot());
    this.ended = this.#run(work);
  }

  get state(): Live<Job> {
    return this.#state;
  }

  get steps(): Live<JobLog> {
    return this.#steps;
  }

  get connection(): ConnectionRef | null {
    return this.#start.connection;
  }

  get running(): boolean {
    return this.#status.state === 'running';
  }

  /** Tells the work to end; `ended` resolves when it has. Does nothing once it has ended. */
  cancel(): void {
    if (!this.running || this.#abort.signal.aborted) return;
    this.#status = { state: 'running', cancelling: true };
    this.#tell();
    this.#abort.abort();
  }

  async #run(work: JobStart<K>['work']): Promise<JobStatus<K>> {
    const report: JobReport<K> = {
      signal: this.#abort.signal,
      progress: (count) => {
        if (this.running) this.#meter.set(count);
      },
      step: (code, data) => {
        if (this.running) this.#step(code, data);
      },
    };
    const status = await this.#outcome(work, report);
    this.#status = status;
    this.#meter.dispose();
    this.#tell();
    return status;
  }

  async #outcome(work: JobStart<K>['work'], report: JobReport<K>): Promise<JobStatus<K>> {
    const fields = { job: this.id, kind: this.#start.kind };
    try {
      const result = await work(report);
      this.log.info('a job is done', fields);
      return { state: 'done', endedAt: this.#now(), result };
    } catch (error) {
      const endedAt = this.#now();
      const failure = error instanceof Failure ? error : null;
      const isCancelled = this.#abort.signal.aborted || failure?.code === 'NOT_SENT';
      // A cancelled job must report exact progress, which is impossible after a write with an unknown outcome.
      if (isCancelled && failure?.code !== 'OUTCOME_UNKNOWN') {
        this.log.info('a job was cancelled', { ...fields, reason: failure?.code ?? errorText(error) });
        return { state: 'cancelled', endedAt };
      }
      if (failure) {
        this.log.info('a job failed', { ...fields, code: failure.code, cause: causeText(failure) });
        // The user did not cancel it, so its connection has dropped the call.
        const told =
          failure.code === 'CANCELLED' && this.connection ? new Failure('CONNECTION_CHANGED', {}) : failure;
        return { state: 'failed', endedAt, trouble: { kind: 'failure', failure: told.value } };
      }
      const detail = error instanceof Error ? (error.stack ?? error.message) : String(error);
      this.log.error('a job failed unexpectedly', { ...fields, stack: detail });
      return { state: 'failed', endedAt, trouble: { kind: 'bug', detail } };
    }
  }

  #step<C extends keyof JobSteps<K>>(code: C, data: JobSteps<K>[C]): void {
    // The parameters ensure that this is a step of the contract; the compiler cannot follow that through K.
    const step = { code, data, at: this.#now() } as unknown as JobStep;
    const { steps, dropped } = this.#steps.value;
    const over = Math.max(0, steps.length + 1 - KEPT_STEPS);
    this.#steps.value = { steps: [...steps.slice(over), step], dropped: dropped + over };
    this.#tell();
  }

  #tell(): void {
    this.#state.value = this.#snapshot();
  }

  #snapshot(): Job {
    const { kind, about, connection, source } = this.#start;
    const job: JobOf<K> = {
      id: this.id,
      kind,
      about,
      connection,
      ...(source && { source }),
      startedAt: this.#started.date.toISOString(),
      progress: this.#meter.progress,
      step: (this.#steps.value.steps.at(-1) ?? null) as JobStep<K> | null,
      status: this.#status,
    };
    return job as Job;
  }

  /** Counted from the start, so that a clock that is set does not change how long the job took. */
  #now(): string {
    const { date, monotonic } = this.#started;
    return new Date(date.getTime() + this.clock.monotonic() - monotonic).toISOString();
  }
}
