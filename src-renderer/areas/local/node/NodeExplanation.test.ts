import { enableAutoUnmount, mount } from '@vue/test-utils';
import type { LinkFault } from '@shared/contract/links';
import { afterEach, expect, it, vi } from 'vitest';
import type { useConnection } from '../../../connection/current';
import type { StorePart } from '../../../connection/store-part.fixture';
import { sampleCluster, sampleMembers, sampleNode, up, sampleViews } from '../../../members/sample';
import type { useClusters } from '../state/clusters';
import NodeExplanation from './NodeExplanation.vue';

const heal = vi.hoisted(() => vi.fn());
const clusters: StorePart<typeof useClusters, 'current' | 'busy' | 'heal'> = {
  current: null,
  busy: () => false,
  heal,
};
vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../state/clusters', () => ({ useClusters: () => clusters }));
const shown: Pick<ReturnType<typeof useConnection>, 'readOnly'> = { readOnly: false };
vi.mock('../../../connection/current', () => ({ useConnection: () => shown }));
vi.mock('../../../navigation/dock', () => ({ useDock: () => ({}) }));
vi.mock('../../../members/members', () => ({ useMembers: () => ({ state: null }) }));

enableAutoUnmount(afterEach);

/** The explanation of n3, whose cluster has this fault. */
function explanation(fault: LinkFault) {
  const leaderless = { trouble: 'no-leader', detail: 'etcdserver: no leader' } as const;
  const n3 = { ...up, kind: 'unhealthy', reason: leaderless, failure: null } as const;
  const faults = [{ id: 'f1', at: '2026-12-21T06:44:19.000Z', fault }];
  clusters.current = sampleCluster([up, up, n3], { faults });
  const view = sampleViews(clusters.current, sampleMembers())[2];
  if (!view) throw new Error('There is no n3');
  return mount(NodeExplanation, { props: { view } });
}

it('says of a node that it is cut off, since when, and heals its links', async () => {
  const wrapper = explanation({ kind: 'cut-off', node: 'n3' });
  expect(wrapper.text()).toMatch(/You cut n3 off at .*\. ?n3 sees no leader, so it takes no writes\./);
  expect(wrapper.text()).not.toContain('not serving as it should');
  const button = wrapper.findAll('button').find((each) => each.text() === 'Heal');
  await button?.trigger('click');
  expect(heal).toHaveBeenCalledWith('c1', 'f1');
});

it('says nothing of a cut that leaves the node with the majority', () => {
  expect(explanation({ kind: 'cut-off', node: 'n1' }).text()).not.toContain('You cut');
});

it('says that a node’s disk fails while it still runs', () => {
  const cluster = sampleCluster([], { nodes: [{ ...sampleNode(0), diskFails: true }] });
  const texts = sampleViews(cluster, sampleMembers()).map((view) =>
    mount(NodeExplanation, { props: { view } }).text(),
  );
  expect(texts).toEqual([expect.stringContaining('n1 exits at the next write')]);
});

it('offers to cut a node off beside what can be done to its process', () => {
  const wrapper = explanation({ kind: 'cut-off', node: 'n1' });
  expect(wrapper.findAll('button').map((each) => each.text())).toContain('Cut off');
});

it('does not say of a node that joins anew that its data is kept', () => {
  const cluster = sampleCluster([up, up, { kind: 'stopped' }]);
  const [view] = sampleViews(cluster, sampleMembers()).slice(2);
  if (!view) throw new Error('There is no n3');
  const textOf = (joins: 'voter' | null, busy = joins !== null) => {
    const node = { ...view.node, busy, joins };
    return mount(NodeExplanation, { props: { view: { ...view, node } } }).text();
  };
  expect(textOf(null)).toContain('its data is kept');
  expect(textOf('voter')).toContain('gets its data from the others');
  expect(textOf('voter')).not.toContain('kept');
  expect(textOf('voter', false)).toContain('has not finished joining');
});
