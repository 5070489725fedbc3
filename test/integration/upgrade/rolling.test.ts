import { expect, it } from 'vitest';
import { firstEtcd } from '../../support/etcd/etcd';
import { leader } from '../../support/local-clusters';
import { RollingCluster } from '../../support/rolling';

it('a running cluster gets another etcd, followers first, and loses no acknowledged write', async () => {
  const cluster = await RollingCluster.start(firstEtcd());
  const other = await cluster.otherPath('other');
  const led = await leader(cluster.clusters, cluster.id);
  await cluster.underWrites(async () => {
    const steps = await cluster.roll(other);
    expect(steps.map(({ code }) => code).join(' ')).toBe(
      'restarting catchingUp restarting catchingUp handingOver restarting catchingUp',
    );
    expect(steps.at(-1)?.data).toEqual({ node: led });
  });
});
