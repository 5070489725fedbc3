import { createReadStream } from 'node:fs';
import { drillSize } from '@shared/contract/drill-script';
import { type DrillRun, isOver, type ReportFormat } from '@shared/contract/drills';
import * as v from 'valibot';
import { PRIVATE_FILE } from '../../src-main/base/files/modes';
import { language } from '../../src-main/base/texts';
import { ThrowawayHost } from '../../src-main/control/throwaway-host';
import type { Invocation } from '../frame/action';
import { CommandError, COULD_NOT_RUN, FINDING, FINE } from '../frame/exit';
import { texts } from '../texts/index';
import { installedEtcd } from './installed-etcd';
import { runOnce, stepTeller, whyStopped } from './progress';
import { refuseUnwritable, save, saveReports } from './report-files';
import { scriptOf } from './script';

interface DrillOptions {
  readonly nodes?: string;
  readonly etcd?: string;
  readonly html?: string;
  readonly junit?: string;
  readonly record?: string;
}

const say = texts.drill;

/** Runs one drill without a window, on a throwaway host. */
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
  await refuseUnwritable([options.html, options.junit, options.record]);
  const engine = await parts.add(new ThrowawayHost()).connect();
  const etcdPath = await installedEtcd(engine, options.etcd ?? '', signal);
  const tell = stepTeller(output, await engine.drills.dictionary({ language }));
  output.progress(say.starting);
  await engine.drills.start({ script, nodes, etcdPath, isStepwise: false });
  const isDone = (run: DrillRun) => {
    tell(run);
    return isOver(run.phase);
  };
  // An interrupted drill still has its recording.
  const { phase, cluster } = await runOnce(engine, isDone, signal).catch((error: unknown) => {
    if (!signal.aborted) throw error;
    return runOnce(engine, () => true);
  });
  if (phase.kind === 'failed') output.problem(whyStopped(phase.failure));
  else if (phase.kind !== 'ended') output.problem({ code: 'CANCELLED', message: say.interrupted, next: '' });
  const reportAs = (format: ReportFormat) => engine.drills.report({ format, language });
  const report = await reportAs(output.isJson ? 'json' : 'md');
  if (report && output.isJson) output.json(JSON.parse(report));
  else if (report) output.line(report.trimEnd());
  if (options.record && cluster) {
    const connection = { kind: 'local', cluster: cluster.id } as const;
    const { path } = await engine.timeline.recordings.save({ connection, name: script.title });
    await save(options.record, createReadStream(path), PRIVATE_FILE);
  }
  if (phase.kind !== 'ended') return COULD_NOT_RUN;
  await saveReports(options, reportAs);
  return phase.report.outcome === 'held' ? FINE : FINDING;
}
