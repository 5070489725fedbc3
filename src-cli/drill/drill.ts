import { createReadStream } from 'node:fs';
import { drillSize } from '@shared/contract/drill-script';
import * as v from 'valibot';
import { PRIVATE_FILE } from '../../src-main/base/files/modes';
import { language } from '../../src-main/base/texts';
import { drillDictionary } from '../../src-main/drills/dictionary';
import { Drill } from '../../src-main/drills/drill';
import type { Invocation } from '../frame/action';
import { CommandError, COULD_NOT_RUN, FINDING, FINE } from '../frame/exit';
import { texts } from '../texts/index';
import { stepTeller, whyStopped } from './progress';
import { refuseUnwritable, save, saveReports } from './report-files';
import { scriptOf } from './script';
import { etcdOf, temporaryServices } from './temporary-engine';

interface DrillOptions {
  readonly nodes?: string;
  readonly etcd?: string;
  readonly html?: string;
  readonly junit?: string;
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
  await refuseUnwritable([options.html, options.junit, options.record]);
  const tell = stepTeller(output, await drillDictionary(language));
  const services = await temporaryServices(parts, options.etcd);
  await services.toolchain.looked;
  if (signal.aborted) return COULD_NOT_RUN;
  const etcdPath = etcdOf(services, options.etcd);
  const running = parts.add(new Drill({ script, nodes, etcdPath, isStepwise: false }, services));
  signal.addEventListener('abort', () => running.dispose());
  output.progress(say.starting);
  running.state.onChange(() => tell(running.state.value));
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
  await saveReports(options, (format) => running.report(format));
  return phase.report.outcome === 'held' ? FINE : FINDING;
}
