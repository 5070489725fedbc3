import { isDeepStrictEqual } from 'node:util';
import type { Schedule, ScheduleSettings } from '@shared/contract/backups';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { FailureValue } from '@shared/contract/base/failures';
import type { JobStatus } from '@shared/contract/jobs';
import { failureOf } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import { Listeners } from '../base/listeners';
import type { Jobs } from '../jobs/jobs';
import type { Backups } from './backups';
import type { ScheduleRecord } from './records';
import { afterBackup, caughtUp, withPeriod } from './timetable';

export interface SchedulerNeeds {
  readonly backups: Pick<Backups, 'catalogue' | 'start'>;
  readonly jobs: Pick<Jobs, 'dismiss'>;
  /** `stopped` is a local cluster that does not run. */
  readonly stateOf: (connection: ConnectionRef) => 'ready' | 'stopped' | 'gone';
  /** Milliseconds since 1970; for tests. */
  readonly now?: () => number;
}

/** The latest try of a schedule in this run of the engine. */
type Try = { readonly job: string } & (
  | { readonly kind: 'running' }
  | { readonly kind: 'ended'; readonly retryAt: number; readonly failure: FailureValue | null }
);

/**
 * The clock is read this often, because a timer stands still while the machine sleeps. The first look waits as long, so a host
 * that serves one short command begins no backup. Milliseconds.
 */
const LOOK_MS = 30_000;
const RETRY_MS = 15 * 60_000;

const keyOf = (to: ConnectionRef) => (to.kind === 'local' ? `local ${to.cluster}` : `remote ${to.id}`);

/** Takes each schedule's backups when they are due, and keeps count of those that it misses. */
export class Scheduler implements Disposable {
  readonly #tries = new Map<string, Try>();
  readonly #changed = new Listeners();
  readonly #now: () => number;
  readonly #timer = setInterval(() => this.look(), LOOK_MS).unref();
  #isDisposed = false;

  constructor(private readonly needs: SchedulerNeeds) {
    this.#now = needs.now ?? Date.now;
    for (const { connection } of this.#records) this.#update(connection, (old) => caughtUp(old, this.#now()));
  }

  /** The schedules of the connections that exist. */
  get schedules(): Schedule[] {
    return this.#records.map((record) => this.#describe(record));
  }

  onChange(listener: () => void): Disposable {
    return this.#changed.add(listener);
  }

  /** See `schedule` of the contract. Throws as `Catalogue.change`. */
  set(connection: ConnectionRef, settings: ScheduleSettings | null): void {
    const { catalogue } = this.needs.backups;
    const [old, now] = [this.#find(connection), this.#now()];
    const others = catalogue.records.value.schedules.filter((each) => each !== old);
    const first = { connection, dueAt: new Date(now).toISOString(), failedAt: null, missed: null };
    const own = settings && { ...(old ? withPeriod(old, settings.everyHours, now) : first), ...settings };
    catalogue.change({ schedules: own ? [...others, own] : others });
    // The change may have cured what failed.
    if (own && Date.parse(own.dueAt) <= now && this.needs.stateOf(connection) === 'ready')
      this.run(connection);
  }

  dismissMissed(connection: ConnectionRef): void {
    this.#update(connection, (old) => ({ ...old, missed: null }));
  }

  /** Starts the backups that are due. */
  look(): void {
    const now = this.#now();
    for (const { connection } of this.#records) {
      if (this.#tries.get(keyOf(connection))?.kind === 'running') continue;
      this.#update(connection, (old) => caughtUp(old, now));
    }
    for (const { connection, nextAt, activity } of this.schedules)
      if (activity === 'waiting' && Date.parse(nextAt) <= now) this.run(connection);
    if (this.#records.length > 0) this.#changed.emit();
  }

  /** Starts a schedule's backup, unless it is running. A try replaces the one before it in the list of jobs. */
  run(connection: ConnectionRef): void {
    const { backups, jobs } = this.needs;
    const [record, last] = [this.#find(connection), this.#tries.get(keyOf(connection))];
    if (!record || last?.kind === 'running' || this.#isDisposed) return;
    const keep = () => this.#find(connection)?.keep ?? null;
    const { id, ended } = backups.start(connection, { kind: 'schedule', folder: record.folder, keep });
    if (last) jobs.dismiss(last.job);
    this.#tries.set(keyOf(connection), { kind: 'running', job: id });
    this.#changed.emit();
    void ended.then((status) => this.#ended(connection, id, status));
  }

  dispose(): void {
    this.#isDisposed = true;
    clearInterval(this.#timer);
  }

  /** A cancelled backup stays due, since quitting cancels it too. This run of the engine leaves it until the next period. */
  #ended(connection: ConnectionRef, job: string, status: JobStatus<'backUp'>): void {
    const [record, now] = [this.#find(connection), this.#now()];
    const ended = { kind: 'ended', job, retryAt: 0, failure: null } as const;
    if (status.state === 'failed') {
      const { trouble } = status;
      const failure = trouble.kind === 'failure' ? trouble.failure : failureOf(trouble.detail);
      this.#tries.set(keyOf(connection), { ...ended, retryAt: now + RETRY_MS, failure });
      this.#update(connection, (old) => ({ ...old, failedAt: new Date(now).toISOString() }));
    } else if (status.state === 'cancelled' && record) {
      this.#tries.set(keyOf(connection), { ...ended, retryAt: Date.parse(afterBackup(record, now).dueAt) });
    } else {
      this.#tries.set(keyOf(connection), ended);
      this.#update(connection, (old) => afterBackup(old, now));
    }
    this.#changed.emit();
  }

  #describe({ dueAt, failedAt, ...record }: ScheduleRecord): Schedule {
    const last = this.#tries.get(keyOf(record.connection));
    const { retryAt = 0, failure = null } = last?.kind === 'ended' ? last : {};
    const next = Math.max(Date.parse(dueAt), retryAt);
    const isStopped = next <= this.#now() && this.needs.stateOf(record.connection) === 'stopped';
    const idle = isStopped ? 'stopped' : 'waiting';
    return {
      ...record,
      nextAt: new Date(next).toISOString(),
      activity: last?.kind === 'running' ? 'running' : idle,
      failed:
        failedAt === null ? null : { at: failedAt, failure: failure ?? { code: 'FAILED_EARLIER', data: {} } },
    };
  }

  /** The schedule of a connection that is gone stays stored: the file of connections may only be unreadable for now. */
  get #records(): ScheduleRecord[] {
    const { backups, stateOf } = this.needs;
    return backups.catalogue.records.value.schedules.filter(
      ({ connection }) => stateOf(connection) !== 'gone',
    );
  }

  #find(connection: ConnectionRef): ScheduleRecord | undefined {
    return this.#records.find((each) => isDeepStrictEqual(each.connection, connection));
  }

  #update(connection: ConnectionRef, change: (old: ScheduleRecord) => ScheduleRecord): void {
    const { catalogue } = this.needs.backups;
    const old = this.#find(connection);
    const changed = old && change(old);
    if (!changed || changed === old) return;
    catalogue.note({
      schedules: catalogue.records.value.schedules.map((each) => (each === old ? changed : each)),
    });
  }
}
