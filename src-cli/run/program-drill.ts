import type { BuildOrder } from '@shared/contract/cluster-files';
import { type DrillScript, drillSize } from '@shared/contract/drill-script';
import { isOver, type ReportFormat } from '@shared/contract/drills';
import { wasMissed } from '@shared/contract/program-drills';
import * as v from 'valibot';
import { pause, waitAtMost } from '../../src-main/base/live';
import { language } from '../../src-main/base/texts';
import type { EngineClient } from '../../src-main/control/client';
import { runOnce, stepTeller, whyStopped } from '../drill/progress';
import { refuseUnwritable, saveReports } from '../drill/report-files';
import { scriptOf } from '../drill/script';
import type { Invocation } from '../frame/action';
import { CommandError, COULD_NOT_RUN, FINDING, FINE, INTERRUPTED } from '../frame/exit';
import { texts } from '../texts/index';
import type { RunningCommand } from './command';
import type { DrillOptions } from './drill-options';
import type { ClusterChoice } from './order';

type DrillInvocation = Invocation<DrillOptions & ClusterChoice>;

/** A program that ends this soon after the drill needs no remark. Milliseconds. */
const ENDS_SOON_MS = 100;
/** Ctrl+C goes to the program, too, and its end may be noticed this long before the signal. Milliseconds. */
const SIGNAL_LAG_MS = 50;

/** Checks the options of a drill, before anything starts. Null without --drill. */
export async function prepareDrill(invocation: DrillInvocation): Promise<ProgramDrill | null> {
  const { drill, junit, html, stop, nodes } = invocation.options;
  if (drill === undefined) {
    if (junit ?? html ?? stop) throw new CommandError('USAGE', texts.drill.program.needsDrill);
    return null;
  }
  if (nodes !== undefined && !v.is(drillSize, nodes)) throw new CommandError('USAGE', texts.drill.wrongSize);
  await refuseUnwritable([junit, html]);
  return new ProgramDrill(await scriptOf(drill), invocation);
}

/** The drill of `quorate run --drill`. The engine runs the drill, and the command runs the program. */
class ProgramDrill {
  constructor(
    private readonly script: DrillScript,
    private readonly invocation: DrillInvocation,
  ) {}

  /** Returns the drill's cluster once the drill waits for the program. */
  async start(engine: EngineClient, cluster: BuildOrder): Promise<string> {
    const { script } = this;
    const { signal } = this.invocation;
    const program = { kind: 'client', cluster } as const;
    await engine.drills.start({ script, nodes: script.nodes, etcdPath: null, isStepwise: false, program });
    const run = await runOnce(engine, ({ phase }) => phase.kind !== 'preparing', signal);
    if (run.phase.kind !== 'failed' && run.cluster) return run.cluster.id;
    const { code, message, next } = whyStopped(run.phase.kind === 'failed' ? run.phase.failure : null);
    throw new CommandError(code, message, next);
  }

  /** Reports the drill, waits for the program, and returns the exit code. Ctrl+C interrupts the drill. */
  async follow(engine: EngineClient, program: RunningCommand): Promise<number> {
    const { options, output, signal } = this.invocation;
    const say = texts.drill.program;
    signal.addEventListener('abort', () => void engine.drills.interrupt({}).catch(() => undefined));
    let hasEnded = false;
    const ended = program.ended.then(async (status) => {
      hasEnded = true;
      await pause(SIGNAL_LAG_MS, signal);
      if (!signal.aborted) await engine.drills.programEnded({ status }).catch(() => undefined);
      return status;
    });
    const isRunning = () => !hasEnded;
    output.note(say.waits);
    const tell = stepTeller(output, await engine.drills.dictionary({ language }));
    const { phase } = await runOnce(engine, (run) => {
      tell(run);
      return isOver(run.phase);
    });
    if (phase.kind !== 'judged') {
      output.problem(whyStopped(phase.kind === 'failed' ? phase.failure : null));
      program.stop();
      await ended;
      return COULD_NOT_RUN;
    }
    await this.#report((format) => engine.drills.report({ format, language }));
    if (phase.report.verdict === 'interrupted') return (await ended) || INTERRUPTED;
    if (wasMissed(phase.report)) output.note(say.missed);
    const code = phase.report.verdict === 'survived' ? FINE : FINDING;
    if (options.stop && isRunning()) {
      program.stop();
      await ended;
      return code;
    }
    await waitAtMost(ended, ENDS_SOON_MS);
    if (isRunning()) output.note(say.stillRuns);
    return (await ended) || code;
  }

  /** Stdout is the program's, so the report for people goes to stderr. */
  async #report(textOf: (format: ReportFormat) => Promise<string | null>): Promise<void> {
    const { options, output } = this.invocation;
    const text = (await textOf(output.isJson ? 'json' : 'md')) ?? '';
    if (output.isJson) output.json(JSON.parse(text));
    else output.note(`\n${text}`);
    await saveReports(options, textOf);
  }
}
