import { RUN_VARIABLE } from '../../src-main/base/programs/run-variable';
import { ThrowawayHost } from '../../src-main/control/throwaway-host';
import type { Run } from '../frame/action';
import { texts } from '../texts/index';
import { startCommand } from './command';
import type { DrillOptions } from './drill-options';
import type { ClusterChoice } from './order';

/** Runs the user's command with a throwaway cluster, and returns its status. */
export const run: Run<ClusterChoice & DrillOptions> = async (invocation) => {
  const { args, options, output, signal, parts } = invocation;
  const namesDrill = (options.drill ?? options.junit ?? options.html ?? options.stop) !== undefined;
  const drill = namesDrill ? await (await import('./program-drill')).prepareDrill(invocation) : null;
  const host = parts.add(new ThrowawayHost());
  output.progress(texts.run.starting);
  const [{ environmentOf }, { orderOf }, engine] = await Promise.all([
    import('./environment'),
    import('./order'),
    host.connect(),
  ]);
  const order = await orderOf(engine, invocation);
  const cluster = drill
    ? await drill.start(engine, order)
    : (await engine.clusterFiles.build(order, { signal })).cluster;
  const env = { ...(await environmentOf(engine, cluster, host.folder)), [RUN_VARIABLE]: host.folder };
  output.endProgress();
  signal.throwIfAborted();
  const command = startCommand(args, env, { host, output });
  return drill ? drill.follow(engine, command) : command.ended;
};
