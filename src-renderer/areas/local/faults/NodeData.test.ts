import type { ClusterNode, NodeState } from '@shared/contract/nodes';
import { enableAutoUnmount, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, expect, it, vi } from 'vitest';
import { killed, sampleCluster, up } from '../../../members/sample';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { fakeLive } from '../../../rpc/fake-live.fixture';
import NodeData from './NodeData.vue';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../../rpc/live', async () => (await import('../../../rpc/fake-live.fixture')).liveModule);

fakeLive(fakeEngine.local.watch);
fakeLive(fakeEngine.connections.watch);
enableAutoUnmount(afterEach);

const UiDialog = { template: '<div><slot /></div>' };
const gone = { ...killed, isDataGone: true } as const;
const reason = { trouble: 'data-corrupt', detail: '' } as const;
const damaged: NodeState = { kind: 'exited', how: 'itself', code: 2, at: killed.at, reason, tail: [] };

/** The dialog of the first node. */
function textOf(states: NodeState[], others: Partial<ClusterNode> = {}): string {
  setActivePinia(createPinia());
  const cluster = sampleCluster(states);
  for (const each of cluster.nodes.slice(1)) Object.assign(each, others);
  const [first] = cluster.nodes;
  if (!first) throw new Error('There is no n1');
  const node = { ...first, copiedAt: '2026-11-28T01:00:00.000Z' };
  return mount(NodeData, { props: { open: true, cluster, node }, global: { stubs: { UiDialog } } }).text();
}

it.each([
  ['the only node', [up]],
  ['the last node with data', [up, gone, gone]],
  ['the last node whose data can be read', [up, damaged, damaged]],
])('warns that all keys are lost with %s', (_which, states) => {
  expect(textOf(states)).toContain('No other node has the data, so all keys are lost');
  expect(textOf(states)).toContain('all later writes are lost');
  expect(textOf(states)).not.toContain('Replace…');
});

it('names the way back while another node has the data', () => {
  expect(textOf([up, up, killed])).toContain('“Replace…” brings it back');
});

it('warns that acknowledged writes can be lost once most voters have no data', () => {
  expect(textOf([up, gone, killed])).toContain('even if they were acknowledged');
  expect(textOf([up, gone, up, up, up])).toContain('“Replace…” brings it back');
});

it('does not count the old data of removed nodes', () => {
  expect(textOf([up, killed, killed], { isRemoved: true })).toContain('all keys are lost');
});

it('does not count nodes that are still waiting for the data', () => {
  expect(textOf([up, killed, killed], { joins: 'voter', awaitsData: true })).toContain('all keys are lost');
});
