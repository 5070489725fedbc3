import { RUN_VARIABLE } from '../../src-main/base/programs/run-variable';
import { ThrowawayHost } from '../../src-main/control/throwaway-host';
import type { Run } from '../frame/action';
import { texts } from '../texts/index';
import { startCommand } from './command';
import type { ClusterChoice } from './order';

/** Runs the user's command with a throwaway cluster, and returns its status. */
export const run: Run<ClusterChoice> = async (invocation) => {
  const { args, output, signal, parts } = invocation;
  const host = parts.add(new ThrowawayHost());
  output.progress(texts.run.starting);
  const [{ environmentOf }, { orderOf }, engine] = await Promise.all([
    import('./environment'),
    import('./order'),
    host.connect(),
  ]);
  const order = await orderOf(engine, invocation);
  const { cluster } = await engine.clusterFiles.build(order, { signal });
  const env = { ...(await environmentOf(engine, cluster, host.folder)), [RUN_VARIABLE]: host.folder };
  output.endProgress();
  signal.throwIfAborted();
  const command = startCommand(args, env, { host, output });
  return command.ended;
};
