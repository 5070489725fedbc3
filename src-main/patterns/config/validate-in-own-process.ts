import type { Edit, Problem } from '@shared/contract/patterns';
import { SCHEMA } from '@shared/patterns/config';
import { jsonOf } from '@shared/values/json';
import { Failure } from '../../base/failure';
import type { Launcher } from '../../base/programs/launcher';
import { RunError } from '../../base/programs/run';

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
 * whole process when the stack is full then. SCHEMA_UNUSABLE, SCHEMA_TOO_COMPLEX.
 */
export async function problemsInOwnProcess(
  config: ReadonlyMap<string, string>,
  edits: readonly Edit[],
  launcher: Launcher,
): Promise<Problem[]> {
  if (!config.has(SCHEMA) && !edits.some(({ name }) => name === SCHEMA)) return [];
  const input = Buffer.from(JSON.stringify({ config: [...config], edits } satisfies Question));
  const output = await launcher.run('schema', { input, timeoutMs: LIMIT_MS }).catch((error: unknown) => {
    if (error instanceof RunError) return null;
    throw error;
  });
  const answer = jsonOf(output) as Answer | undefined;
  if (!answer) throw new Failure('SCHEMA_TOO_COMPLEX', {});
  if ('detail' in answer) throw new Failure('SCHEMA_UNUSABLE', answer);
  return answer.problems;
}
