import type { ToolchainState } from '@shared/contract/toolchain';
import type { EngineClient } from '../../src-main/control/client';
import type { Invocation } from '../frame/action';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';
import { errorOf, followJob } from './follow-job';
import { current } from './live';

const words = texts.clusters.up;

/** Downloads a release of etcd, and returns its path. */
export async function downloadEtcd(
  engine: EngineClient,
  version: string,
  invocation: Invocation,
): Promise<string> {
  const { releaseHost } = await current<ToolchainState>(
    (options) => engine.toolchain.watch({}, options),
    invocation.signal,
  );
  invocation.output.note(words.downloading(version, releaseHost));
  const { job } = await engine.toolchain.download({ version });
  const ended = await followJob(engine, job, invocation);
  if (ended.kind === 'installEtcd' && ended.status.state === 'done') return ended.status.result.path;
  invocation.signal.throwIfAborted();
  if (ended.status.state !== 'failed') throw new CommandError('CANCELLED', words.cancelled);
  throw errorOf(ended.status.trouble, words.orPath);
}
