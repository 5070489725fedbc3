import { expect, it } from 'vitest';
import { untilFreed } from '../../test/support/garbage';
import { Failure } from '../base/failure';
import { silentLog } from '../base/log';
import { type JobStart, RunningJob } from './running-job';

it('a job that has ended no longer holds its work, which may hold all keys of a cluster', async () => {
  function start() {
    const work = () => Promise.reject(new Error('broken'));
    const clock = { monotonic: () => 0, date: () => new Date() };
    return {
      job: new RunningJob({ work } as unknown as JobStart<never>, clock, silentLog),
      work: new WeakRef(work),
    };
  }
  const { job, work } = start();
  await untilFreed(work);
  expect(job.running).toBe(false);
});

it('a clock that is set back does not change how long a job took', async () => {
  let [steady, wall] = [0, 3_600_000];
  const clock = { monotonic: () => steady, date: () => new Date(wall) };
  const job = new RunningJob(
    {
      kind: 'installEtcdPackage',
      connection: null,
      about: { command: '' },
      work: () => Promise.resolve({ path: '' }),
    },
    clock,
    silentLog,
  );
  [steady, wall] = [35_000, 35_000];
  await job.ended;
  expect(job.state.value).toMatchObject({
    startedAt: '1970-01-01T01:00:00.000Z',
    status: { endedAt: '1970-01-01T01:00:35.000Z' },
  });
});

it('a job whose connection drops its call does not say that it was cancelled', async () => {
  const work = () => Promise.reject(new Failure('CANCELLED', { action: 'Range' }));
  const clock = { monotonic: () => 0, date: () => new Date() };
  const connection = { kind: 'remote', id: 'c1' } as const;
  const job = new RunningJob(
    { kind: 'removePrefix', about: { prefix: '/a' }, connection, work },
    clock,
    silentLog,
  );
  await job.ended;
  expect(job.state.value.status).toMatchObject({ trouble: { failure: { code: 'CONNECTION_CHANGED' } } });
});
