import type { Cluster } from '@shared/contract/local';
import type { NodeState } from '@shared/contract/nodes';
import { enableAutoUnmount, mount } from '@vue/test-utils';
import { afterEach, expect, it, vi } from 'vitest';
import { shallowRef } from 'vue';
import { sampleCluster, up } from '../../../members/sample';
import LosingData from './LosingData.vue';

const cluster = shallowRef<Cluster | null>(null);
vi.mock('./use-nodes', () => ({ useNodes: () => ({ cluster }) }));
enableAutoUnmount(afterEach);

const reason = { trouble: 'data-gone', detail: '' } as const;
const losing: NodeState = { kind: 'unhealthy', pid: 1, since: '', reason, failure: null };
const paused: NodeState = { kind: 'paused', pid: 1, since: '', isLosingData: true };

it.each<[string, NodeState[], RegExp]>([
  ['no node', [up, up, up], /^$/],
  ['one of three', [up, losing, up], /of n2 was deleted.*“Replace…”/],
  [
    'a majority',
    [losing, losing, up],
    /of n1, n2 was deleted.*save a snapshot first.*“Recover from one node…”/,
  ],
  ['a majority, one of it paused,', [paused, losing, up], /of n1, n2 was deleted.*save a snapshot first/],
  ['the only node', [losing], /Save a snapshot now/],
])('the notice says what to do when %s has lost its data', (_, states, text) => {
  cluster.value = sampleCluster(states);
  expect(mount(LosingData).text()).toMatch(text);
});
