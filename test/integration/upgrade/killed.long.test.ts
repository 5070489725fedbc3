import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Cluster } from '../../../src-shared/contract/local';
import { bundleEngine, EngineProcess } from '../../support/engine-process';
import { forTest } from '../../support/for-test';
import { LocalFixture, pidOf } from '../../support/local-clusters';
import { chosen, RollingCluster } from '../../support/rolling';
import { until } from '../../support/until';

let bundle: Awaited<ReturnType<typeof bundleEngine>>;
beforeAll(async () => {
  bundle = await bundleEngine();
});
afterAll(() => bundle.dispose());

const has = (kind: string) => (cluster: Cluster) =>
  cluster.rolling?.nodes.length === 1 && cluster.nodes.some(({ state }) => state.kind === kind);

it.for([
  ['stopping', 'go back'],
  ['starting', 'finish'],
] as const)(
  'an app that is killed while a node is %s knows each node’s etcd, and can %s',
  async ([kind, way]) => {
    const fixture = await forTest(LocalFixture.make());
    const engine = EngineProcess.start(bundle.file, fixture, 'upgrade etcd');
    await engine.state(`a node is ${kind}`, ({ clusters }) => clusters.some(has(kind)));
    await engine.crash();
    const clusters = await fixture.open();
    const cluster = new RollingCluster(fixture, clusters, clusters.state.value.clusters[0]?.id ?? '');
    await until('no node is stopping', () =>
      cluster.state.nodes.every(({ state }) => state.kind !== 'stopping'),
    );

    const { nodes, rolling } = cluster.state;
    const other = { etcdPath: rolling?.path ?? '', version: fixture.etcd.version };
    expect(rolling?.nodes).not.toHaveLength(0);
    for (const { pid, command } of await fixture.processes()) {
      const node = nodes.find((each) => pidOf(each) === pid);
      expect(node).toBeDefined();
      expect(JSON.stringify(command).includes(other.etcdPath)).toBe(
        rolling?.nodes.includes(node?.name ?? ''),
      );
    }
    await cluster.roll(way === 'finish' ? other : chosen(fixture.etcd));
  },
);
