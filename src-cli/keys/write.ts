import { toText } from '@shared/bytes';
import type { PlanRequest, ReadyPlan } from '@shared/contract/changes';
import { type EngineClient, withEngine } from '../../src-main/control/client';
import { EngineUnavailable } from '../../src-main/control/unavailable';
import { t } from '../../src-renderer/i18n/text';
import { errorOf, followJob } from '../clusters/follow-job';
import { type Reach, withConnections } from '../clusters/with-connection';
import type { Invocation } from '../frame/action';
import { CommandError, FINDING, FINE } from '../frame/exit';
import { texts } from '../texts/index';
import { askYes, canAsk, engineFor } from '../frame/ask';
import { countsOf, DIFFERENCES, differencesIn, differingRows, makePlan, SIGNS } from './plan';
import type { FileOptions } from './sources';

const words = texts.keys;

export interface WriteOptions extends FileOptions {
  readonly prune?: boolean;
  readonly dryRun?: boolean;
  readonly yes?: boolean;
}

/** What to write, and what the user calls its target. */
type Describe = (engine: EngineClient, reach: Reach) => Promise<{ request: PlanRequest; name: string }>;

/** Rows that are shown before the question. */
const SHOWN = 20;

/** Plans a change, and lists it for `--dry-run`. Otherwise asks, unless `--yes` is given, and applies it. */
export function writeKeys(invocation: Invocation<WriteOptions>, describe: Describe): Promise<number> {
  const { options, output } = invocation;
  const work = async (engine: EngineClient, reach: Reach) => {
    const { request, name } = await describe(engine, reach);
    const plan = await makePlan(engine, request, invocation);
    const counts = countsOf(plan);
    if (options.dryRun) {
      await listRows(engine, plan, invocation);
      await output.result({ ...counts, written: 0, skipped: 0 }, () => words.counts(counts));
      return FINE;
    }
    if (differencesIn(plan) === 0) {
      await output.result({ ...counts, written: 0, skipped: 0 }, () => words.nothingToWrite(name));
      return FINE;
    }
    // A read-only connection gets no question: the engine refuses it.
    if (!options.yes && plan.writing?.kind !== 'readOnly') await confirm(engine, plan, name, invocation);
    return withEngine(() => apply(engine, plan, name, invocation)).catch((error: unknown) => {
      if (!(error instanceof EngineUnavailable)) throw error;
      output.note(words.goOn);
      throw error;
    });
  };
  return withConnections(invocation, work, engineFor(!options.yes && !options.dryRun));
}

const lineOf = (kind: keyof typeof SIGNS, key: string) => `${SIGNS[kind]} ${key}`;

async function listRows(
  engine: EngineClient,
  plan: ReadyPlan,
  { output, signal }: Invocation,
): Promise<void> {
  for await (const rows of differingRows(engine, plan, signal))
    for (const row of rows) {
      const [kind, key] = [DIFFERENCES[row.kind], toText(row.key)];
      await output.result({ kind, key }, () => lineOf(kind, key));
    }
}

async function confirm(engine: EngineClient, plan: ReadyPlan, name: string, invocation: Invocation) {
  const { output, signal } = invocation;
  if (!canAsk()) throw new CommandError('NOT_CONFIRMED', words.needsYes, words.needsYesNext);
  const total = differencesIn(plan);
  for await (const rows of differingRows(engine, plan, signal, SHOWN))
    for (const { kind, key } of rows) output.note(lineOf(DIFFERENCES[kind], toText(key)));
  if (total > SHOWN) output.note(words.more(total - SHOWN));
  output.note(words.counts(countsOf(plan)));
  output.note(
    plan.writing?.kind === 'batches' ? words.inBatches(plan.writing.batches) : words.inOneTransaction,
  );
  const { connection } = plan;
  if (connection && (await engine.keys.contents.store({ connection }, { signal })) === 'kubernetes')
    output.note(`${t('contents.store.kubernetes')}: ${t('contents.store.beforeWrite')}`);
  if (!(await askYes(words.askToWrite(total, name), invocation)))
    throw new CommandError('NOT_CONFIRMED', words.declined);
}

async function apply(engine: EngineClient, plan: ReadyPlan, name: string, invocation: Invocation) {
  const { output, signal } = invocation;
  // The user has answered the question, or has given --yes.
  const { job } = await engine.changes.apply({ plan: plan.plan }, { context: { confirmed: true } });
  const ended = await followJob(engine, job, invocation);
  if (ended.kind === 'applyChange' && ended.status.state === 'done') {
    const { written, count: skipped, first = '' } = ended.status.result;
    const counts = countsOf(plan);
    await output.result({ ...counts, written, skipped }, () =>
      [words.counts(counts), words.written(written, name)].join('\n'),
    );
    if (skipped === 0) return FINE;
    output.note(`${words.leftAlone(skipped, first)}\n${words.goOn}`);
    return FINDING;
  }
  const stopped = words.stopped(ended.progress?.done ?? 0, differencesIn(plan));
  // After an interruption, no error is shown.
  if (signal.aborted) output.note(`${stopped}\n${words.goOn}`);
  if (ended.status.state === 'failed') throw errorOf(ended.status.trouble, `${stopped}\n${words.goOn}`);
  throw new CommandError('CANCELLED', stopped, words.goOn);
}
