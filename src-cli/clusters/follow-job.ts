import type { Job, JobsState, JobTrouble } from '@shared/contract/jobs';
import type { EngineClient } from '../../src-main/control/client';
import { failureText } from '../../src-renderer/i18n/failure-text';
import { amountText, leftText, stepText, titleOf } from '../../src-renderer/jobs/words';
import type { Invocation } from '../frame/action';
import { CommandError } from '../frame/exit';
import { current, until } from './live';

/** Shows a job's progress, and returns the job when it has ended. An interruption cancels it, and returns it as it is then. */
export async function followJob(
  engine: EngineClient,
  id: string,
  { output, signal }: Invocation,
): Promise<Job> {
  const jobs = (options: { signal: AbortSignal }) => engine.jobs.watch({}, options);
  let latest: Job | undefined;
  const hasEnded = (state: JobsState) => {
    const now = state.jobs.find((job) => job.id === id);
    latest = now ?? latest;
    if (now?.status.state !== 'running') return true;
    output.progress(progressOf(now));
    return false;
  };
  try {
    await until(jobs, hasEnded, signal);
  } catch (error) {
    if (!signal.aborted) throw error;
    await engine.jobs.cancel({ job: id });
    hasEnded(await current(jobs, new AbortController().signal));
  }
  if (!latest) throw new Error('The engine does not list the job that it started.');
  return latest;
}

/** The error for a job that failed. `more` adds to the advice. */
export function errorOf(trouble: JobTrouble, more = ''): Error {
  if (trouble.kind === 'bug') return new Error(trouble.detail);
  const { what, next } = failureText(trouble.failure);
  return new CommandError(trouble.failure.code, what, [next, more].filter(Boolean).join('\n'));
}

function progressOf(job: Job): string {
  const { kind, step, progress } = job;
  const figures = progress ? [amountText(progress), leftText(progress)] : [];
  return [step ? stepText(kind, step) : titleOf(job), ...figures].filter(Boolean).join(' · ');
}
