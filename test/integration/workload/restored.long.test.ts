import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import { withServices } from '../../support/drills';
import { etcdFolders } from '../../support/etcd/etcd';
import { allNodes, nodeOf, plan } from '../../support/local-clusters';
import { until } from '../../support/until';

const ONE_KEY = {
  perSecond: 50,
  readPercent: 0,
  keys: 1,
  valueBytes: 64,
  clients: 3,
  minutes: 5,
  seed: 1,
  endpoints: null,
};

describe.each(etcdFolders().slice(-1))('on etcd $version', { timeout: 120_000 }, (etcd) => {
  it.each([1, 3])(
    'a workload ends when its %i nodes are restored, and does not say that nothing was lost',
    (size) =>
      withServices(etcd, async ({ clusters, workloads }) => {
        const id = await clusters.create(plan(size));
        await allNodes(clusters, id, 'up');
        const workload = workloads.get({ kind: 'local', cluster: id });
        const acknowledged = () => workload.state.value.run?.figures?.acknowledged ?? 0;
        const writesMore = () => {
          const goal = acknowledged() + 20;
          return () => acknowledged() > goal || workload.state.value.run?.phase.kind !== 'running';
        };
        await workload.start(ONE_KEY);
        const file = join(clusters.folderOf(id, null), 'snapshot.db');
        const endpoint = `--endpoints=${nodeOf(clusters, id, 'n1').clientUrl}`;
        await promisify(execFile)(join(etcd.folder, 'etcdctl'), [endpoint, 'snapshot', 'save', file]);
        await until('writes follow the snapshot', writesMore());
        await clusters.restore(id, file);
        await until('it writes again, or has ended', writesMore());
        await workload.stop();
        const phase = workload.state.value.run?.phase;
        expect(phase).not.toMatchObject({ check: { missing: 0 } });
        expect(phase).toMatchObject({ why: { kind: 'other-history' } });
      }),
  );
});
