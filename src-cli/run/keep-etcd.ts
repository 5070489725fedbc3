import type { JobsState } from '@shared/contract/jobs';
import { dataFolderPath } from '../../src-main/base/files/data-folder-path';
import { type EngineClient, withEngine } from '../../src-main/control/client';
import { failureOf } from '../../src-renderer/rpc/failure';
import { obtainEtcd } from '../clusters/choose-etcd';
import { until } from '../clusters/live';
import type { Invocation } from '../frame/action';

/** Has the user's own engine download an etcd, so that the app and later runs find it. Returns its path. */
export function downloadAndKeep(version: string, invocation: Invocation): Promise<string> {
  return withEngine((engine) => obtainInTurn(engine, version, invocation), { dataFolder: dataFolderPath() });
}

/** Runs that start together all miss the same etcd, and an engine installs one at a time. */
async function obtainInTurn(engine: EngineClient, version: string, invocation: Invocation): Promise<string> {
  const isIdle = ({ jobs }: JobsState) =>
    !jobs.some(({ kind, status }) => kind.startsWith('installEtcd') && status.state === 'running');
  for (;;) {
    await until((options) => engine.jobs.watch({}, options), isIdle, invocation.signal);
    try {
      return await obtainEtcd(engine, version, invocation);
    } catch (error) {
      if (failureOf(error)?.code !== 'BUSY') throw error;
    }
  }
}
