import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { deserialize } from 'node:v8';
import type { PlanRequest } from '@shared/contract/changes';
import { serveChanges } from './served-changes';

export interface Task {
  readonly endpoints: readonly string[];
  readonly request: PlanRequest;
  /** Whether the request is applied as a whole, and its undo is killed. */
  readonly isUndone: boolean;
}

/** Applies the task in a data folder, and kills itself as soon as the job has written some keys. */
async function main(folder: string): Promise<void> {
  const { endpoints, request, isUndone } = deserialize(readFileSync(join(folder, 'task'))) as Task;
  const served = await serveChanges(endpoints, { folder });
  const first = isUndone ? await served.run(request) : null;
  served.jobs.state.onChange(() => {
    const job = served.jobs.state.value.jobs.find(({ status }) => status.state === 'running');
    if (job?.progress?.done) process.kill(process.pid, 'SIGKILL');
  });
  await (first ? served.undo(first.change) : served.run(request));
  await served.dispose();
}

void main(process.argv[2] ?? '');
