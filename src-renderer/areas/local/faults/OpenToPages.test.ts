import type { Cluster } from '@shared/contract/local';
import type { ClusterNode } from '@shared/contract/nodes';
import { enableAutoUnmount, mount } from '@vue/test-utils';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { StorePart } from '../../../connection/store-part.fixture';
import { sampleCluster } from '../../../members/sample';
import OpenToPages from './OpenToPages.vue';
import type { useClusters } from '../state/clusters';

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
  return mount(OpenToPages);
};
const openOf = (...open: readonly ClusterNode['openToPages'][]) => {
  const cluster = sampleCluster();
  return {
    ...cluster,
    nodes: cluster.nodes.map((node, index) => ({ ...node, openToPages: open[index] ?? null })),
  };
};

beforeEach(() => restartNodes.mockReset());

it('says nothing of a cluster that no page can use, nor without a cluster', () => {
  expect(show(sampleCluster()).text()).toBe('');
  expect(show(null).text()).toBe('');
});

it('offers to close the peer ports that a cluster no longer needs', async () => {
  const cluster = openOf('direct-links', 'direct-links', null);
  const kept = { ...cluster, keepRunning: true };
  expect(show(kept).text()).toBe('');
  expect(show({ ...kept, nodes: kept.nodes.slice(0, 1) }).text()).toContain('One node still has');

  const wrapper = show(cluster);
  expect(wrapper.text()).toContain('A malicious web page can write keys to demo');
  await wrapper.get('button').trigger('click');
  expect(restartNodes).toHaveBeenCalledWith('c1', ['n1', 'n2']);
});
