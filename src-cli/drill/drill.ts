import { createReadStream } from 'node:fs';
import type { FailureValue } from '@shared/contract/base/failures';
import { drillSize } from '@shared/contract/drill-script';
import type { DrillOrder } from '@shared/contract/drills';
import { type DrillDictionary, translatedDrill } from '@shared/drill-words';
import * as v from 'valibot';
import { failureOf } from '../../src-main/base/failure';
import { PRIVATE_FILE } from '../../src-main/base/files/modes';
import { language } from '../../src-main/base/texts';
import { builtIn } from '../../src-main/drills/built-in';
import { drillDictionary } from '../../src-main/drills/dictionary';
import { Drill } from '../../src-main/drills/drill';
import { readDrillFile } from '../../src-main/drills/library';
import { readDrill } from '../../src-main/drills/read-drill';
import { t } from '../../src-renderer/i18n/text';
import type { Invocation } from '../frame/action';
import { CommandError, COULD_NOT_RUN, FINDING, FINE } from '../frame/exit';
import type { Output, Problem } from '../frame/output';
import { problemOf } from '../frame/problem';
import { texts } from '../texts/index';
import { isWritable, save } from './report-files';
import { etcdOf, temporaryServices } from './temporary-engine';

interface DrillOptions {
  readonly nodes?: string;
  readonly etcd?: string;
  readonly html?: string;
  readonly record?: string;
}

const say = texts.drill;

/** Runs one drill without a window, in a temporary data folder. */
export async function drill({
  args: [name = ''],
  options,
  output,
  signal,
  parts,
}: Invocation<DrillOptions>): Promise<number> {
  const script = await scriptOf(name);
  const nodes = Number(options.nodes ?? script.nodes);
  if (!v.is(drillSize, nodes)) throw new CommandError('USAGE', say.wrongSize);
  for (const file of [options.html, options.record])
    if (file && !(await isWritable(file)))
      throw new CommandError('NOT_WRITABLE', say.notWritable(file), say.chooseFile);
  const dictionary = await drillDictionary(language);
  const services = await temporaryServices(parts, options.etcd);
  await services.toolchain.looked;
  if (signal.aborted) return COULD_NOT_RUN;
  const etcdPath = etcdOf(services, options.etcd);
  const running = parts.add(new Drill({ script, nodes, etcdPath, isStepwise: false }, services));
  signal.addEventListener('abort', () => running.dispose());
  tellSteps(running, output, dictionary);
  await running.ended;
  const { phase, cluster } = running.state.value;
  if (phase.kind === 'failed') output.problem(whyStopped(phase.failure));
  else if (phase.kind !== 'ended') output.problem({ code: 'CANCELLED', message: say.interrupted, next: '' });
  const report = await running.report(output.isJson ? 'json' : 'md');
  if (report && output.isJson) output.json(JSON.parse(report));
  else if (report) output.line(report.trimEnd());
  if (options.record && cluster) {
    const { path } = await services.recordings.save({ kind: 'local', cluster: cluster.id }, script.title);
    await save(options.record, createReadStream(path), PRIVATE_FILE);
  }
  if (phase.kind !== 'ended') return COULD_NOT_RUN;
  if (options.html) await save(options.html, (await running.report('html')) ?? '');
  return phase.report.outcome === 'held' ? FINE : FINDING;
}

async function scriptOf(name: string): Promise<DrillOrder['script']> {
  const refuse = (error: unknown): never => {
    if (failureOf(error).code === 'NOT_TEXT') throw error;
    throw new CommandError('NOT_FOUND', say.notFound(name), say.builtIn([...builtIn.keys()]));
  };
  const { script, problems } = await readDrill(
    builtIn.get(name) ?? (await readDrillFile(name).catch(refuse)),
  );
  if (script) return script;
  const lines = problems.map((problem) => t(`drills.problem.${problem.kind}`, problem));
  throw new CommandError('BAD_DRILL', lines.join('\n'), say.correct(name));
}

/** The window's advice is for a cluster that stays and can be looked at, so a drill has its own where that matters. */
function whyStopped(failure: FailureValue | null): Problem {
  if (failure === null) return { code: 'UNEXPECTED', message: say.stopped(say.bug), next: say.seeWindow };
  const problem = problemOf(failure);
  const advice: Readonly<Record<string, string>> = say.advice;
  return { ...problem, message: say.stopped(problem.message), next: advice[failure.code] ?? problem.next };
}

function tellSteps({ state }: Drill, output: Output, dictionary: DrillDictionary): void {
  let told = -1;
  output.progress(say.starting);
  state.onChange(() => {
    const { step, steps, phase } = translatedDrill(state.value, dictionary);
    if (phase.kind !== 'acting' || step === told) return;
    told = step;
    output.note(`${step + 1}/${steps.length} ${steps[step]?.title ?? ''}`);
  });
}
