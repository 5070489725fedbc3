import type { Cluster } from '@shared/contract/local';
import { enableAutoUnmount, mount } from '@vue/test-utils';
import { afterEach, expect, it, vi } from 'vitest';
import type { StorePart } from '../../../connection/store-part.fixture';
import { sampleCluster, sampleNode } from '../../../members/sample';
import { linksDisabledReason } from './disabled-reason';
import type { useClusters } from '../state/clusters';
import StillLinked from './StillLinked.vue';

const restartNodes = vi.hoisted(() => vi.fn());
const clusters: StorePart<typeof useClusters, 'current' | 'busy' | 'restartNodes'> = {
  current: null,
  busy: () => false,
  restartNodes,
};
vi.mock('../state/clusters', () => ({ useClusters: () => clusters }));

enableAutoUnmount(afterEach);
function show(current: Cluster | null, underWay = '') {
  clusters.current = current;
  clusters.busy = (action) => action === underWay;
  return mount(StillLinked);
}
const kept = (...linked: readonly boolean[]) =>
  sampleCluster([], {
    keepRunning: true,
    nodes: linked.map((isLinked, index) => ({ ...sampleNode(index), isLinked })),
  });

it('says nothing when no node waits for direct links, or while the switch restarts the nodes', () => {
  for (const cluster of [null, kept(false, false), kept(true), { ...kept(true, true), keepRunning: false }])
    expect(show(cluster).text()).toBe('');
  expect(show(kept(true, true), 'keep c1').text()).toBe('');
});

it('names the nodes that still need Quorate, and restarts them', async () => {
  const wrapper = show(kept(true, false, true));
  expect(wrapper.get('[role="alert"]').text()).toContain('The links of n1, n3 still go through Quorate');
  await wrapper.get('button').trigger('click');
  expect(restartNodes).toHaveBeenCalledWith('c1', ['n1', 'n3']);
});

it('the menu speaks of direct links only when all nodes have them', () => {
  expect(linksDisabledReason(kept(false, false))).toContain('reach each other without Quorate');
  expect(linksDisabledReason(kept(true, false))).not.toContain('without Quorate');
});
