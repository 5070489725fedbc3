import { appendFileSync } from 'node:fs';
import { isoOf } from '@shared/micros';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { EngineServices } from '../../../src-main/services';
import { withServices } from '../../support/drills';
import { etcdFolders } from '../../support/etcd/etcd';
import { allNodes, clusterOf, leader, plan } from '../../support/local-clusters';
import { until } from '../../support/until';

const HOUR_MS = 3_600_000;

afterEach(() => vi.restoreAllMocks());

/** Adds a line to each node's log, as etcd writes it while the clock is an hour ahead. */
async function logAhead({ clusters }: EngineServices, id: string, at: number): Promise<void> {
  for (const { name, logFile } of clusterOf(clusters, id).nodes) {
    appendFileSync(logFile, `${JSON.stringify({ level: 'info', ts: isoOf(at * 1000), msg: 'ahead' })}\n`);
    await clusters.log(id, name).flush();
  }
}

/** Starts the cluster, kills its leader, and expects the story and the lanes to say so. */
async function tellsFailover({ clusters, timelines }: EngineServices, id: string): Promise<void> {
  await clusters.start(id);
  await allNodes(clusters, id, 'up');
  const killed = await leader(clusters, id);
  await clusters.killNode(id, killed);
  await leader(clusters, id, killed);
  const timeline = timelines.of({ kind: 'local', cluster: id });
  const { from, to } = await until('the story tells of the kill and of its end', () =>
    timeline.stories.find(
      ({ to, parts }) =>
        to !== null && parts.some(({ fact }) => fact.kind === 'leaves' && fact.how === 'killed'),
    ),
  );
  expect(to).toBeGreaterThan(from);
  expect(to).toBeLessThanOrEqual(timeline.end + 1000);
  await until('one node is down, and one leads', () => {
    const { lanes } = timeline.picture({ from, to: timeline.end, pixels: 1e6 });
    return (
      lanes
        .map(({ spans }) => spans.at(-1)?.phase)
        .sort()
        .join() === 'down,follower,leader'
    );
  });
}

describe.each(etcdFolders().slice(-1))(
  'a failover of etcd $version is told',
  { timeout: 180_000 },
  (etcd) => {
    it('when the logs have lines from a clock that was ahead', () =>
      withServices(etcd, async (services) => {
        const id = await services.clusters.create(plan(3));
        await allNodes(services.clusters, id, 'up');
        await services.clusters.stop(id);
        await logAhead(services, id, Date.now() + HOUR_MS);
        await tellsFailover(services, id);
      }));

    it('after the clock was set back while the app ran', () =>
      withServices(etcd, async (services) => {
        const id = await services.clusters.create(plan(3));
        await allNodes(services.clusters, id, 'up');
        await services.clusters.stop(id);
        const now = Date.now.bind(Date);
        vi.spyOn(Date, 'now').mockImplementation(() => now() + HOUR_MS);
        await logAhead(services, id, Date.now());
        vi.restoreAllMocks();
        await tellsFailover(services, id);
      }));
  },
);
