import type { FailureValue } from '@shared/contract/base/failures';
import type { DrillRun } from '@shared/contract/drills';
import { type DrillDictionary, translatedDrill } from '@shared/drill-words';
import type { EngineClient } from '../../src-main/control/client';
import { until } from '../clusters/live';
import { CommandError } from '../frame/exit';
import type { Output, Problem } from '../frame/output';
import { problemOf } from '../frame/problem';
import { texts } from '../texts/index';

/** Returns a function that takes each state of a drill, and prints each step once. */
export function stepTeller(output: Output, dictionary: DrillDictionary): (run: DrillRun) => void {
  let told = 0;
  return (run) => {
    const { step, steps, phase } = translatedDrill(run, dictionary);
    if (phase.kind !== 'acting' && phase.kind !== 'waiting') return;
    for (; told <= step; told++) output.note(`${told + 1}/${steps.length} ${steps[told]?.title ?? ''}`);
  };
}

/** The window's advice is for a cluster that stays and can be looked at, so a drill has its own where that matters. */
export function whyStopped(failure: FailureValue | null): Problem {
  const say = texts.drill;
  if (failure === null) return { code: 'UNEXPECTED', message: say.stopped(say.bug), next: say.seeWindow };
  const problem = problemOf(failure);
  const advice: Readonly<Record<string, string>> = say.advice;
  return { ...problem, message: say.stopped(problem.message), next: advice[failure.code] ?? problem.next };
}

/** The first state of the drill for which `isDone` holds. */
export async function runOnce(
  engine: EngineClient,
  isDone: (run: DrillRun) => boolean,
  signal = new AbortController().signal,
): Promise<DrillRun> {
  const { run } = await until<{ run: DrillRun | null }>(
    (options) => engine.drills.watch({}, options),
    (state) => state.run === null || isDone(state.run),
    signal,
  );
  if (!run) throw new CommandError('CANCELLED', texts.drill.interrupted);
  return run;
}
