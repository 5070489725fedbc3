import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { Job } from '@shared/contract/jobs';
import { type EngineClient, withEngine } from '../../src-main/control/client';
import { titleOf } from '../../src-renderer/jobs/words';
import type { Choice } from '../clusters/choose-connection';
import type { ConnectionOptions } from '../clusters/connection-options';
import { errorOf, followJob } from '../clusters/follow-job';
import { withConnections } from '../clusters/with-connection';
import type { Invocation } from '../frame/action';
import { askYes, canAsk, engineFor } from '../frame/ask';
import { CommandError, FINE } from '../frame/exit';
import { texts } from '../texts/index';

const words = texts.storage;

export interface MaintenanceOptions extends ConnectionOptions {
  readonly dryRun?: boolean;
  readonly yes?: boolean;
}

/** What a command is about to do. */
interface Plan {
  /** For --json. */
  readonly data: object;
  readonly lines: readonly string[];
  /** null when there is nothing to do. */
  readonly work: {
    readonly question: string;
    readonly start: (options: { context: { confirmed: true } }) => Promise<{ job: string }>;
  } | null;
}

/** Shows a plan. Unless that is all for `--dry-run`, asks or takes `--yes`, and follows its job. */
export function maintain(
  invocation: Invocation<MaintenanceOptions>,
  makePlan: (engine: EngineClient, connection: ConnectionRef, choice: Choice) => Promise<Plan>,
): Promise<number> {
  const { options, output } = invocation;
  return withConnections(
    invocation,
    async (engine, reach) => {
      const { connection, choice } = await reach(null);
      const { data, lines, work } = await makePlan(engine, connection, choice);
      if (options.dryRun || !work) {
        await output.result({ ...data, done: false }, () => lines.join('\n'));
        return FINE;
      }
      output.note(lines.join('\n'));
      // A read-only connection gets no question: the engine refuses it.
      if (!options.yes && choice.saved?.access !== 'read-only') await confirm(work.question, invocation);
      const ended = await withEngine(async () => {
        const { job } = await work.start({ context: { confirmed: true } });
        return followJob(engine, job, invocation);
      });
      await output.result({ ...data, done: true, ...resultOf(ended, invocation) }, () => titleOf(ended));
      return FINE;
    },
    engineFor(!options.yes && !options.dryRun),
  );
}

async function confirm(question: string, invocation: Invocation): Promise<void> {
  if (!canAsk()) throw new CommandError('NOT_CONFIRMED', words.needsYes, words.needsYesNext);
  if (!(await askYes(question, invocation))) throw new CommandError('NOT_CONFIRMED', words.declined);
}

/** Throws unless the job is done. */
function resultOf(job: Job, { output, signal }: Invocation): object {
  const { status } = job;
  if (status.state === 'done') return status.result;
  if (status.state === 'failed') throw errorOf(status.trouble);
  // After an interruption, no error is shown.
  if (signal.aborted) output.note(titleOf(job));
  throw new CommandError('CANCELLED', titleOf(job));
}
