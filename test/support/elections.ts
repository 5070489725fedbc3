import type { Election } from '../../src-shared/contract/health';
import { DisposableStore } from '../../src-main/base/lifecycle';
import { derived } from '../../src-main/base/live';
import type { LocalClusters } from '../../src-main/local/local-clusters';
import { LiveHealth } from '../../src-main/members/live-health';
import { Timelines } from '../../src-main/timeline/timelines';
import { onTestFinished } from 'vitest';
import { until } from './until';

/** Follows a cluster's headline as the engine does, until the test ends. Returns a function that waits for the election of a node. */
export function watchElections(clusters: LocalClusters, id: string): (leader: string) => Promise<Election> {
  const store = new DisposableStore();
  onTestFinished(() => store.dispose());
  const timelines = store.add(
    new Timelines(clusters, { members: (to) => clusters.observer(to.kind === 'local' ? to.cluster : id) }),
  );
  const cluster = derived(clusters.state, (all) => all.clusters.find((each) => each.id === id));
  const timeline = timelines.of({ kind: 'local', cluster: id });
  const health = store.add(new LiveHealth(clusters.observer(id).state, { cluster, timeline }));
  return (leader) =>
    until(`the headline tells the election of ${leader}`, () => {
      const { headline } = health.state.value.health;
      return headline.kind === 'elected' && headline.leader === leader && headline;
    });
}
