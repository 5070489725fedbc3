import { keepsStatus } from '@shared/contract/members';
import { rollingRefusal } from '@shared/local/etcd-change';
import { Failure } from '../../base/failure';
import type { JobHandle, Jobs } from '../../jobs/jobs';
import type { LocalCluster } from '../cluster/cluster';
import { refuseFewerLearners } from '../record/learners';
import { recordWith } from '../record/node-etcd';
import type { ClusterRecord } from '../record/record';
import { RollingChange } from './rolling-change';

export interface UpgradeOptions {
  readonly jobs: Pick<Jobs, 'run' | 'cancel'>;
  /** Saves a backup before anything changes, and returns its file; none is saved when omitted. */
  readonly backUp?: (signal: AbortSignal) => Promise<string>;
}

/**
 * Starts the job that takes a cluster to `target` while it serves, or that finishes or takes back an unfinished change. A stop of the
 * cluster cancels it. Throws BUSY, MEMBERS_NEED_USER, LEARNER_LIMIT_TOO_LOW, and what `rollingRefusal` says.
 */
export function startUpgrade(
  cluster: LocalCluster,
  target: ClusterRecord['etcd'],
  { jobs, backUp }: UpgradeOptions,
): JobHandle<'rollEtcd'> {
  refuse(cluster, target);
  const job: JobHandle<'rollEtcd'> = jobs.run({
    kind: 'rollEtcd',
    about: { name: cluster.name, version: target.version },
    connection: { kind: 'local', cluster: cluster.id },
    work: async (report) => {
      await cluster.whileUpgrading(async (parts, stopped) => {
        stopped.addEventListener('abort', () => void jobs.cancel(job.id));
        const change = new RollingChange(cluster, parts, report);
        await change.startRest();
        // The start may have completed the change, after which going back is a downgrade.
        refuseFor(cluster, target);
        if (backUp) {
          report.step('backingUp', {});
          report.step('backedUp', { file: await backUp(report.signal) });
        }
        report.signal.throwIfAborted();
        await change.to(target);
      });
      return {};
    },
  });
  return job;
}

function refuse(cluster: LocalCluster, target: ClusterRecord['etcd']): void {
  const { record, state, watch } = cluster;
  if (state.value.busy !== null) throw new Failure('BUSY', { name: record.name, action: state.value.busy });
  refuseFor(cluster, target);
  refuseFewerLearners(record, recordWith(record, target));
  // Without a node's status, nobody can tell whether it has caught up.
  const hidden = watch.observer.state.value.rows.find(
    (row) => keepsStatus(row) && row.failure?.code !== 'NO_LEADER',
  );
  if (hidden) throw new Failure('MEMBERS_NEED_USER', { endpoint: hidden.endpoint });
}

function refuseFor({ state }: LocalCluster, target: ClusterRecord['etcd']): void {
  const refusal = rollingRefusal(state.value, target);
  if (refusal) throw new Failure(refusal.code, refusal.data);
}
