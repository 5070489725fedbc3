import type { Cluster } from '@shared/contract/local';
import { enableAutoUnmount, mount } from '@vue/test-utils';
import { afterEach, expect, it, vi } from 'vitest';
import type { StorePart } from '../../../connection/store-part.fixture';
import { sampleCluster } from '../../../members/sample';
import type { useClusters } from '../state/clusters';
import { linksDisabledReason } from './disabled-reason';
import UnprotectedNodes from './UnprotectedNodes.vue';

const restartNodes = vi.hoisted(() => vi.fn());
const clusters: StorePart<typeof useClusters, 'current' | 'busy' | 'restartNodes'> = {
  current: null,
  busy: () => false,
  restartNodes,
};
vi.mock('../state/clusters', () => ({ useClusters: () => clusters }));

enableAutoUnmount(afterEach);
const show = (current: Cluster | null) => {
  clusters.current = current;
  return mount(UnprotectedNodes);
};

it('a cluster that keeps running has no notice, and its links can be cut', () => {
  const kept = { ...sampleCluster(), keepRunning: true };
  expect(show(kept).text()).toBe('');
  expect(show(null).text()).toBe('');
  expect(linksDisabledReason(kept)).toBeNull();
});

it('offers to restart the nodes that an earlier release started', async () => {
  const { nodes, ...rest } = sampleCluster();
  const cluster: Cluster = {
    ...rest,
    nodes: nodes.map((node) => (node.name === 'n3' ? node : { ...node, isUnprotected: true })),
  };
  expect(linksDisabledReason(cluster)).toMatch(/^Restart the nodes first/);
  const wrapper = show(cluster);
  expect(wrapper.text()).toMatch(/Restart n1.* n2 to finish the update/);
  await wrapper.get('button').trigger('click');
  expect(restartNodes).toHaveBeenCalledWith('c1', ['n1', 'n2']);
});
