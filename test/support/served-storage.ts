import type { Job } from '@shared/contract/jobs';
import type { RecordedAction } from '../../src-main/base/etcdctl/recorder';
import { LiveValue } from '../../src-main/base/live';
import { silentLog } from '../../src-main/base/log';
import { put } from '../../src-main/etcd/calls/kv';
import { Jobs } from '../../src-main/jobs/jobs';
import { Metrics } from '../../src-main/metrics/metrics';
import { Storage } from '../../src-main/storage/storage';
import { remoteOf } from './etcd/remote';
import { kept } from './for-test';
import { until } from './until';

export const connection = { kind: 'remote', id: 'r1' } as const;

/** The storage service for a remote connection to these endpoints, until the test ends. */
export function serveStorage(endpoints: readonly string[]) {
  const remote = kept(remoteOf(endpoints));
  const connections = {
    client: () => remote.client,
    members: () => remote.members,
    originOf: () => connection,
  };
  const jobs = kept(new Jobs({ log: silentLog }));
  const recorded: RecordedAction[] = [];
  const storage = kept(
    new Storage({
      connections,
      clusters: { state: new LiveValue({ clusters: [] }) },
      metrics: kept(new Metrics(connections)),
      usage: { latest: () => new LiveValue(null) },
      jobs,
      commands: { record: (action) => recorded.push(action) },
      log: silentLog,
    }),
  );
  const hasEnded = (id: string) => (job: Job) => job.id === id && job.status.state !== 'running';
  return {
    storage,
    jobs,
    client: remote.client,
    recorded,
    /** How a job ended. */
    ended: async (id: string) =>
      (await until('the job has ended', () => jobs.state.value.jobs.find(hasEnded(id)))).status,
    /** The steps of a job that name a member, such as `leader n2`. */
    steps: (id: string) =>
      jobs
        .steps(id)
        .value.steps.flatMap(({ code, data }) => ('member' in data ? `${code} ${data.member}` : [])),
    /** Writes that many versions of one key, 100 kB each. */
    async churn(versions: number): Promise<void> {
      for (let at = 0; at < versions; at++)
        await put(remote.client, { key: Buffer.from('big'), value: new Uint8Array(100_000).fill(at) });
    },
  };
}
