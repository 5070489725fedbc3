import type { ClustersState, RecordProblem } from '@shared/contract/local';
import { enableAutoUnmount, mount } from '@vue/test-utils';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { useConnection } from '../../connection/current';
import type { StorePart } from '../../connection/store-part.fixture';
import type { useClusters } from './state/clusters';
import UnreadableClusters from './UnreadableClusters.vue';

const reload = vi.fn(() => Promise.resolve(true));
const stopUnreadable = vi.fn(() => Promise.resolve(true));
const clusters: StorePart<typeof useClusters, 'state' | 'error' | 'busy' | 'reload' | 'stopUnreadable'> = {
  state: null,
  error: null,
  busy: () => false,
  reload,
  stopUnreadable,
};
const shown: StorePart<typeof useConnection, 'remote'> = { remote: null };
const tell = (unreadable: ClustersState['unreadable']) => {
  clusters.state = { clusters: [], unreadable };
};
vi.mock('./state/clusters', () => ({
  useClusters: () => clusters,
}));
vi.mock('../../connection/current', () => ({ useConnection: () => shown }));

enableAutoUnmount(afterEach);
beforeEach(() => {
  reload.mockClear();
  shown.remote = null;
  tell([]);
});

const show = () => mount(UnreadableClusters);
const folder = '/data/clusters/e757cbb8';

it('says nothing while everything can be read', () => {
  expect(show().text()).toBe('');
});

it.each<[RecordProblem, RegExp]>([
  [
    { kind: 'newer', version: 3, known: 2 },
    /^A newer Quorate wrote .*\(format 3; this one reads up to 2\)\. Update Quorate to open it\.$/,
  ],
  [{ kind: 'damaged', field: '', detail: 'Unexpected end' }, /^cluster\.json is damaged: Unexpected end\./],
  [{ kind: 'damaged', field: 'nodes.0.name', detail: 'Bad' }, /^“nodes\.0\.name” in .* not valid: Bad\./],
  [{ kind: 'other-cluster', cluster: 'ab' }, /belongs to the cluster ab\. Rename the folder to ab\./],
  [{ kind: 'outdated', node: 'n2' }, /^cluster\.json is older than the node n2, .* Then press Reload\.$/],
  [{ kind: 'missing' }, /^There is no cluster\.json\./],
  [
    { kind: 'link', target: '/disk/ab', detail: 'ENOENT: no such file' },
    /^This folder is a link to \/disk\/ab, which cannot be opened: ENOENT: no such file\. .* press Reload/,
  ],
  [{ kind: 'unread', detail: 'EACCES' }, /^cluster\.json cannot be read: EACCES\./],
])('says of a cluster with the problem %j what to do', (problem, text) => {
  tell([{ folder, problem, nodes: [] }]);
  const wrapper = show();
  expect(wrapper.get('[role="alert"]').text()).toContain('1 local cluster could not be read');
  expect(wrapper.get('li span').text()).toBe(folder);
  expect(wrapper.get('li p').text()).toMatch(text);
});

it.each<RecordProblem>([
  { kind: 'damaged', field: '', detail: 'Unexpected end' },
  { kind: 'damaged', field: 'nodes.0.name', detail: 'Bad' },
  { kind: 'other-cluster', cluster: 'ab' },
  { kind: 'missing' },
])('says how a repaired cluster comes back: %j', async (problem) => {
  tell([{ folder, problem, nodes: [] }]);
  const wrapper = show();
  expect(wrapper.get('li p').text()).toMatch(/ Then press Reload\.$/);
  await wrapper.findAll('button').at(-1)?.trigger('click');
  expect(reload).toHaveBeenCalledOnce();
});

it('never advises to remove or repair what a newer Quorate wrote', () => {
  tell([{ folder, problem: { kind: 'newer', version: 3, known: 2 }, nodes: [] }]);
  expect(show().text()).not.toMatch(/remove|repair/i);
});

it('shows what still runs of such a cluster, and stops it', async () => {
  const nodes = ['n1', 'n2'].map((name, index) => ({ name, pid: 100 + index }));
  tell([{ folder, problem: { kind: 'missing' }, nodes }]);
  const wrapper = show();
  expect(wrapper.text()).toContain('n1 (process 100)');
  expect(wrapper.text()).toContain('n2 (process 101)');
  expect(wrapper.text()).toContain('They end when Quorate closes');
  await wrapper.get('button').trigger('click');
  expect(stopUnreadable).toHaveBeenCalledWith(folder);
});

it('shows it above a remote cluster, too', () => {
  const tls = { ca: null, certificate: null, key: null, serverName: null, skipVerify: false };
  const settings = { endpoints: [], user: null, tls, roundTripMs: 0, hasPassword: false };
  shown.remote = { id: 'r1', name: 'prod', colour: 'teal', ...settings };
  tell([{ folder, problem: { kind: 'missing' }, nodes: [] }]);
  expect(show().text()).toContain(folder);
});

it('does not say that nodes end at the close when they are set to keep running', () => {
  tell([{ folder, problem: { kind: 'missing' }, nodes: [{ name: 'n1', pid: 100 }], keepRunning: true }]);
  expect(show().text()).toContain('It keeps running when Quorate closes');
});

it('says how to keep the keys when the record cannot be repaired', () => {
  tell([{ folder, problem: { kind: 'damaged', field: '', detail: 'Unexpected end' }, nodes: [] }]);
  expect(show().text()).toMatch(/“Restore a snapshot…”.*member\/snap\/db.*highest revision/);
});
