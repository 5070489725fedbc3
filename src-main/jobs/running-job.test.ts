import { expect, it } from 'vitest';
import { untilFreed } from '../../test/support/garbage';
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
