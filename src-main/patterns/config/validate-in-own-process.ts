import { join } from 'node:path';
import type { Edit, Problem } from '@shared/contract/patterns';
import { SCHEMA } from '@shared/patterns/config';
import { jsonOf } from '@shared/values/json';
import { Failure } from '../../base/failure';
import { RunError, runProgram } from '../../base/programs/run';
import { runAsNodeEnvironment } from '../../base/programs/as-node';

/** What `process.ts` reads, and what it writes. `detail` says why the schema is unusable. */
export interface Question {
  readonly config: readonly (readonly [string, string])[];
  readonly edits: readonly Edit[];
}
export type Answer = { readonly problems: Problem[] } | { readonly detail: string };

/** Includes the start of the process. Milliseconds. */
const LIMIT_MS = 5000;

/**
 * Runs `problemsOf` in a process of its own, because the schema comes from the cluster and can be arbitrarily
 * expensive. A thread is not enough: nothing interrupts V8 while it compiles a regular expression, and it aborts the
 * whole process when the stack is full then. `threads` is the folder of the built threads; null for tests.
 * SCHEMA_UNUSABLE, SCHEMA_TOO_COMPLEX.
 */
export async function problemsInOwnProcess(
  config: ReadonlyMap<string, string>,
  edits: readonly Edit[],
  threads: string | null,
): Promise<Problem[]> {
  if (!config.has(SCHEMA) && !edits.some(({ name }) => name === SCHEMA)) return [];
  if (threads === null) return (await import('./validate')).problemsOf(config, edits);
  const output = await runProgram(process.execPath, [join(threads, 'schema.js')], {
    environment: runAsNodeEnvironment(),
    input: Buffer.from(JSON.stringify({ config: [...config], edits } satisfies Question)),
    timeoutMs: LIMIT_MS,
    signal: new AbortController().signal,
    isTied: true,
  }).catch((error: unknown) => {
    if (error instanceof RunError) return null;
    throw error;
  });
  const answer = jsonOf(output) as Answer | undefined;
  if (!answer) throw new Failure('SCHEMA_TOO_COMPLEX', {});
  if ('detail' in answer) throw new Failure('SCHEMA_UNUSABLE', answer);
  return answer.problems;
}
