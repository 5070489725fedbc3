import type { NodeState } from '@shared/contract/nodes';
import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { effectScope } from 'vue';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { registerCommands } from '../../../actions/commands';
import type { useRemotes } from '../../../connection/remotes';
import type { StorePart } from '../../../connection/store-part.fixture';
import { sampleCluster, sampleMembers, sampleRow, unreachable, up } from '../../../members/sample';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { fakeLive } from '../../../rpc/fake-live.fixture';
import { type Selection, Tabs } from '../view/tabs';
import KeyTreePanel from './KeyTreePanel.vue';
import TreeFooter from './TreeFooter.vue';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../../rpc/live', async () => (await import('../../../rpc/fake-live.fixture')).liveModule);
vi.mock('../../../connection/remotes', () => ({ useRemotes: () => remotes }));
vi.mock('./tree', () => ({ useTree: () => tree }));

const remotes: StorePart<typeof useRemotes, 'connections' | 'snapshots' | 'told'> = {
  connections: [],
  snapshots: [],
  told: true,
};
const nothing = { value: null };
const tree = {
  error: nothing,
  summary: nothing,
  version: { value: 0 },
  length: { value: 0 },
  filtered: { value: false },
};
const { state } = fakeLive(fakeEngine.local.watch);
const { state: status } = fakeLive(fakeEngine.keys.status);
const { state: members } = fakeLive(fakeEngine.members.watch);
const tabs = new Tabs('tabs');
const { selection } = tabs;
const revealed = vi.fn(() => Promise.resolve(true));
const plainTree = { methods: { reveal: revealed }, template: '<div></div>' };
enableAutoUnmount(afterEach);
const scope = effectScope();
afterEach(() => scope.stop());
beforeEach(() => {
  setActivePinia(createPinia());
});

function show(nodes: readonly NodeState[]) {
  state.value = { clusters: [sampleCluster(nodes)], unreadable: [] };
  const endpoint = 'http://127.0.0.1:2379';
  const failure = {
    code: 'ENDPOINT_UNREACHABLE' as const,
    data: { endpoint, reason: { kind: 'refused' as const } },
  };
  status.value = {
    phase: { kind: 'failed', failure },
    keys: 0,
    revision: null,
    scope: { kind: 'all' },
    relisted: null,
  };
  const view = { tabs, selection, select: (next: Selection | null) => tabs.show(next) } as never;
  return mount(KeyTreePanel, {
    props: { connection: { kind: 'local', cluster: 'c1' }, view, createRefusal: null },
    global: { stubs: { TreeToolbar: true, KeyTree: plainTree, TreeFooter: true } },
  });
}

it('says that a local cluster is stopped, with a button that starts it, and nothing of its endpoints', async () => {
  const start = vi.fn();
  scope.run(() => registerCommands([{ id: 'local.start', title: 'Start cluster', run: start }]));
  const wrapper = show([{ kind: 'stopped' }]);
  await flushPromises();
  expect(wrapper.text()).toContain('demo is stopped');
  expect(wrapper.text()).not.toContain('127.0.0.1');
  await wrapper.get('button').trigger('click');
  expect(start).toHaveBeenCalledOnce();
});

it('says what is wrong with the endpoints of one that runs', async () => {
  const wrapper = show([up]);
  await flushPromises();
  expect(wrapper.text()).not.toContain('is stopped');
  expect(wrapper.text()).toContain('127.0.0.1:2379');
});

it('says that the quorum is lost while the keys are still asked for', async () => {
  const wrapper = show([up, up, up]);
  if (status.value) status.value = { ...status.value, phase: { kind: 'loading', loaded: 0, total: null } };
  await flushPromises();
  expect(wrapper.text()).not.toContain('knows of no leader');
  const rows = [sampleRow(0), sampleRow(1, unreachable), sampleRow(2, unreachable)];
  members.value = sampleMembers(rows, { leader: null });
  await flushPromises();
  expect(wrapper.text()).toContain('knows of no leader');
});

it('is not live while no member answers, even before its watch has noticed', async () => {
  members.value = sampleMembers();
  const wrapper = show([up, up, up]);
  if (status.value) status.value = { ...status.value, phase: { kind: 'live' }, revision: '2' };
  await flushPromises();
  const footer = wrapper.getComponent(TreeFooter);
  expect(footer.props('stopped')).toBe(false);
  members.value = sampleMembers([0, 1, 2].map((index) => sampleRow(index, unreachable)));
  await flushPromises();
  expect(footer.props('stopped')).toBe(true);
});

it('says why the tree is not live once that lasts longer than a failover', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const wrapper = show([up]);
  const failure = { code: 'NO_LEADER', data: { endpoint: 'http://x' } } as const;
  if (status.value) status.value = { ...status.value, phase: { kind: 'resuming', failure }, revision: '2' };
  await vi.advanceTimersByTimeAsync(3000);
  expect(wrapper.text()).not.toContain('knows of no leader');
  await vi.advanceTimersByTimeAsync(3000);
  expect(wrapper.text()).toContain('knows of no leader');
});

describe('a cluster without keys', () => {
  const empty = {
    phase: { kind: 'live' },
    keys: 0,
    revision: '1',
    scope: { kind: 'all' },
    relisted: null,
  } as const;
  beforeEach(() => (tree.version.value = 1));
  afterEach(() => (tree.version.value = 0));

  it('offers sample keys, shows one once they are put, and closes it once they are removed', async () => {
    fakeEngine.keys.contents.samples.mockResolvedValue([]);
    const wrapper = show([up]);
    status.value = empty;
    await flushPromises();
    fakeEngine.keys.put.mockResolvedValue({ kind: 'saved', revision: '2' });
    const offer = wrapper.findAll('button').find((each) => each.text() === 'Put three sample keys');
    await offer?.trigger('click');
    status.value = { ...empty, keys: 3 };
    await vi.waitFor(() =>
      expect(revealed).toHaveBeenCalledWith(new TextEncoder().encode('/sample/greeting')),
    );
    expect(selection.value?.path).toEqual(new TextEncoder().encode('/sample/greeting'));
    fakeEngine.keys.remove.mockResolvedValue({ kind: 'removed', revision: '3', deleted: 1 });
    const remove = wrapper.findAll('button').find((each) => each.text() === 'Remove them');
    await remove?.trigger('click');
    await vi.waitFor(() => expect(selection.value).toBeNull());
  });

  it('is not called empty while its keys are loading', async () => {
    const wrapper = show([{ kind: 'stopped' }]);
    status.value = { ...empty, phase: { kind: 'loading', loaded: 0, total: null } };
    await flushPromises();
    expect(wrapper.text()).not.toContain('No keys yet');
  });

  it('offers none while it is stopped, because none could be written', async () => {
    const wrapper = show([{ kind: 'stopped' }]);
    status.value = empty;
    await flushPromises();
    expect(wrapper.text()).toContain('No keys yet');
    expect(wrapper.text()).not.toContain('Create your first key');
    expect(wrapper.text()).not.toContain('Put three sample keys');
  });
});
