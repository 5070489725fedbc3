import type { Lanes, Moment } from '@shared/contract/timeline';
import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { nextTick, reactive } from 'vue';
import type { useConnection } from '../../connection/current';
import type { StorePart } from '../../connection/store-part.fixture';
import { firstRows } from '../../lists/first-rows.fixture';
import { sampleCluster, up } from '../../members/sample';
import { answerAlways, fakeEngine } from '../../rpc/fake-engine.fixture';
import { fakeList } from '../../rpc/fake-list.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import TimelinePanel from './TimelinePanel.vue';

const list = fakeList(fakeEngine.timeline);
fakeLive(fakeEngine.settings.watch);
const connection = reactive<StorePart<typeof useConnection, 'kind' | 'cluster'>>({
  kind: 'local',
  cluster: null,
});

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../rpc/list', async () => (await import('../../rpc/fake-list.fixture')).listModule);
vi.mock('../../connection/current', () => ({ useConnection: () => connection }));

enableAutoUnmount(afterEach);
beforeEach(() => {
  setActivePinia(createPinia());
  connection.kind = 'local';
  connection.cluster = sampleCluster([up, up], { id: 'c1' });
  const lanes: Lanes = { first: null, last: null, nodes: [], votes: [] };
  answerAlways(fakeEngine.timeline.lanes, () => Promise.resolve(lanes));
});

const at = '2026-11-23T10:00:00.123456Z';
const moment = (node: string, what: Moment['what'], after: number | null = 400): Moment => ({
  at,
  node,
  what,
  after,
  line: null,
});

async function panel() {
  const wrapper = mount(TimelinePanel, {
    attachTo: document.body,
    global: { stubs: { UiVirtualList: firstRows } },
  });
  await flushPromises();
  return wrapper;
}

describe('the timeline panel', () => {
  it('says why there is none, for a remote cluster and before the first one', async () => {
    connection.cluster = null;
    expect((await panel()).text()).toContain('No cluster, no timeline');
    connection.kind = 'remote';
    await nextTick();
    expect((await panel()).text()).toContain('made from the nodes’ logs');
    expect(list.asked()).toBeNull();
  });

  it('asks for all nodes, also for one that joins later', async () => {
    await panel();
    expect(list.asked()).toEqual({ cluster: 'c1', nodes: ['n1', 'n2'] });
    connection.cluster = sampleCluster([up, up, up], { id: 'c1' });
    await nextTick();
    expect(list.asked()).toEqual({ cluster: 'c1', nodes: ['n1', 'n2', 'n3'] });
  });

  it.each<[text: string, node: string, what: Moment['what']]>([
    ['stands for election in term 3', 'n1', { kind: 'became', role: 'candidate', term: '3' }],
    ['votes for itself', 'n1', { kind: 'hears', ballot: 'vote', from: 'n1', term: '3', granted: true }],
    ['gets the vote of n2', 'n1', { kind: 'hears', ballot: 'vote', from: 'n2', term: '3', granted: true }],
    [
      'refuses n1: it heard from the leader just now',
      'n2',
      { kind: 'votes', ballot: 'pre-vote', for: 'n1', term: '2', granted: false, hearsLeader: true },
    ],
    ['no longer leads', 'n1', { kind: 'lost', leader: 'n1', term: '3' }],
    ['reaches 2 of 4 other nodes', 'n1', { kind: 'reaches', others: 2, of: 4 }],
    ['is killed', 'n1', { kind: 'ends', how: 'killed' }],
  ])('tells that a node %s', async (text, node, what) => {
    list.rows.value = [moment(node, what)];
    const row = (await panel()).get('[role="option"]');
    expect(row.text()).toContain(node);
    expect(row.text()).toContain(text);
    expect(row.text()).toContain('+400 µs');
  });
});
