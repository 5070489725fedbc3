import { defaultTuning } from '@shared/contract/local';
import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { viewNodes } from '../../../members/nodes';
import {
  asksForUser,
  killed,
  sampleCluster,
  sampleMembers,
  sampleRow,
  sampleStatus,
  sampleTrail,
  up,
} from '../../../members/sample';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { fakeLive } from '../../../rpc/fake-live.fixture';
import RecoverCluster from './RecoverCluster.vue';
import RestoreSnapshot from './RestoreSnapshot.vue';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);

fakeLive(fakeEngine.jobs.watch);
vi.mock('../../../rpc/live', async () => (await import('../../../rpc/fake-live.fixture')).liveModule);

fakeLive(fakeEngine.local.watch);
fakeLive(fakeEngine.connections.watch);
enableAutoUnmount(afterEach);

const UiDialog = { template: '<div><slot /><slot name="footer" /></div>' };

/** The last entries in the databases of n1, n2 and so on. */
const onDisk = (...indexes: string[]) =>
  fakeEngine.local.savedEntries.mockResolvedValue(
    indexes.map((index, at) => ({ node: `n${at + 1}`, index, clusterId: 'c1' })),
  );
beforeEach(() => void onDisk());

it('suggests a node that runs, and does not claim that the others still have their data', () => {
  setActivePinia(createPinia());
  const cluster = sampleCluster([killed, killed, up]);
  const props = { open: true, cluster, nodes: viewNodes(cluster, sampleMembers(), sampleTrail) };
  const text = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } }).text();
  expect(text).toContain('Recover from n3');
  expect(text.match(/ha[sd] entries/g)).toEqual(['had entries', 'had entries', 'has entries']);
});

it('does not promise to keep data whose files were deleted', () => {
  setActivePinia(createPinia());
  const cluster = sampleCluster([{ kind: 'paused', pid: 1, since: '', isLosingData: true }, killed, up]);
  const props = { open: true, cluster, nodes: viewNodes(cluster, sampleMembers(), sampleTrail) };
  const text = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } }).text();
  expect(text).toContain('The data of n1 was deleted');
  expect(text).not.toMatch(/old data is kept|gets its data back/);
});

it('suggests no node that has not joined, and says that it may lack keys', () => {
  setActivePinia(createPinia());
  const { nodes, ...rest } = sampleCluster([killed, killed]);
  const joining = nodes.map((node, at) =>
    at === 0 ? node : ({ ...node, joins: 'voter', awaitsData: true } as const),
  );
  const cluster = { ...rest, nodes: joining };
  const props = { open: true, cluster, nodes: viewNodes(cluster, null) };
  const text = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } }).text();
  expect(text).toContain('n2has not finished joining; may lack some or all keys');
  expect(text).toContain('Recover from n1');
});

it('warns of a node whose last entry is unknown', async () => {
  setActivePinia(createPinia());
  const cluster = sampleCluster([killed, killed, up]);
  const nodes = viewNodes(cluster, sampleMembers([sampleRow(2)]), sampleTrail);
  const dialog = mount(RecoverCluster, {
    props: { open: true, cluster, nodes },
    global: { stubs: { UiDialog } },
  });
  await dialog.get('[role=radio]').trigger('click');
  expect(dialog.text()).toContain('n1 may be behind n3');
});

it('follows the best node until the user picks one, warns of a worse one, and forgets it in the next outage', async () => {
  setActivePinia(createPinia());
  const cluster = sampleCluster([killed, killed, up]);
  const withIndexes = (...indexes: string[]) => {
    const rows = indexes.map((raftIndex, at) => sampleRow(at, { status: sampleStatus(at, { raftIndex }) }));
    return viewNodes(cluster, sampleMembers(rows), sampleTrail);
  };
  const props = { open: true, cluster, nodes: withIndexes('41', '40', '40') };
  const dialog = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } });
  expect(dialog.text()).toContain('Recover from n1');
  await dialog.setProps({ nodes: withIndexes('41', '40', '84') });
  expect(dialog.text()).toContain('Recover from n3');
  expect(dialog.text()).not.toContain('is behind');
  await dialog.get('[role=radio]').trigger('click');
  expect(dialog.text()).toContain('n1 is behind n3');
  await dialog.setProps({ hasQuorum: true });
  await dialog.setProps({ hasQuorum: false });
  expect(dialog.text()).toContain('Recover from n3');
});

it('says when a node had its entries, unless it tells them now', () => {
  setActivePinia(createPinia());
  const cluster = sampleCluster([killed, killed, up]);
  const members = sampleMembers(
    [0, 1, 2].map((index) => sampleRow(index, { ...asksForUser, status: sampleStatus(index) })),
  );
  const props = { open: true, cluster, nodes: viewNodes(cluster, members, sampleTrail) };
  const text = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } }).text();
  expect(text.match(/had entries up to 1,204 at \d\d:\d\d:\d\d/g)).toHaveLength(3);
  expect(text.match(/not running/g)).toHaveLength(2);
});

it('does not suggest a node whose data was deleted, although it was further', () => {
  setActivePinia(createPinia());
  const gone = { ...killed, isDataGone: true } as const;
  const cluster = sampleCluster([gone, gone, up]);
  const behind = sampleRow(2, { status: sampleStatus(2, { raftIndex: '1200' }) });
  const members = sampleMembers([sampleRow(0), sampleRow(1), behind]);
  const props = { open: true, cluster, nodes: viewNodes(cluster, members, sampleTrail) };
  const text = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } }).text();
  expect(text).toContain('Recover from n3');
  expect(text.match(/data missing/g)).toHaveLength(2);
});

it.each([
  ['n3', ['1300', '1300', '1400']],
  ['n2', ['1300', '1400', '1200']],
])('suggests %s by its disk when authentication hides how far the nodes have come', async (best, indexes) => {
  setActivePinia(createPinia());
  onDisk(...indexes);
  const cluster = sampleCluster([killed, killed, up]);
  const hidden = sampleRow(2, {
    ...asksForUser,
    hidStatus: true,
    status: sampleStatus(2, { raftIndex: '1200' }),
  });
  const members = sampleMembers([sampleRow(0), sampleRow(1), hidden]);
  const props = { open: true, cluster, nodes: viewNodes(cluster, members, sampleTrail) };
  const dialog = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } });
  await flushPromises();
  expect(dialog.text()).toContain(`Recover from ${best}`);
  expect(dialog.text()).toContain('The other nodes cannot join');
});

it('goes by the disks when no node has answered since the app started', async () => {
  setActivePinia(createPinia());
  onDisk('220', '220', '9');
  const cluster = sampleCluster([killed, killed, { ...up, kind: 'starting' }]);
  const props = { open: true, cluster, nodes: viewNodes(cluster, sampleMembers([]), sampleTrail) };
  const dialog = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } });
  await flushPromises();
  expect(dialog.text()).toContain('n1has saved entries up to 220');
  expect(dialog.text()).toContain('Recover from n1');
  await dialog.findAll('[role=radio]').at(-1)?.trigger('click');
  expect(dialog.text()).toContain('n3 may be behind n1');
});

it('does not compare the disks of different clusters', async () => {
  setActivePinia(createPinia());
  fakeEngine.local.savedEntries.mockResolvedValue([
    { node: 'n1', index: '220', clusterId: 'c1' },
    { node: 'n2', index: '9', clusterId: 'c2' },
  ]);
  const cluster = sampleCluster([killed, killed]);
  const props = { open: true, cluster, nodes: viewNodes(cluster, sampleMembers([]), sampleTrail) };
  const dialog = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } });
  await flushPromises();
  expect(dialog.text()).toContain('cannot be compared');
  expect(dialog.text()).not.toContain('Recover from n');
});

it.each([
  ['none has told how far it has come', []],
  ['all have hidden how far they have come', [0, 1, 2].map((index) => sampleRow(index, { hidStatus: true }))],
])('suggests no node when %s', (_, rows) => {
  setActivePinia(createPinia());
  const cluster = sampleCluster([killed, killed, killed]);
  const props = { open: true, cluster, nodes: viewNodes(cluster, sampleMembers(rows), sampleTrail) };
  const dialog = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } });
  expect(dialog.text()).toContain('does not know which node has the most');
  expect(dialog.get('button:disabled').text()).toBe('Recover');
});

it('does not suggest a node only because it was started', () => {
  setActivePinia(createPinia());
  const cluster = sampleCluster([killed, killed, { ...up, kind: 'starting' }]);
  const props = { open: true, cluster, nodes: viewNodes(cluster, sampleMembers([]), sampleTrail) };
  const dialog = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } });
  expect(dialog.text()).toContain('does not know which node has the most');
});

it('warns of members that were added by hand, and of a downgrade that keeps the others from joining', () => {
  setActivePinia(createPinia());
  const cluster = sampleCluster([killed, killed, up]);
  const status = sampleStatus(2, { version: '3.6.16', downgrade: { enabled: true, target: '3.5.0' } });
  const nodes = viewNodes(cluster, sampleMembers([sampleRow(2, { status })]), sampleTrail);
  const props = { open: true, cluster, nodes };
  const text = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } }).text();
  expect(text).toContain('If you added a member with etcdctl, stop it yourself');
  expect(text).toContain('A downgrade is under way');
});

it('does not warn of authentication that was turned off after a node had stopped', () => {
  setActivePinia(createPinia());
  const cluster = sampleCluster([killed, killed, up]);
  const members = sampleMembers([sampleRow(0, { hidStatus: true }), sampleRow(1), sampleRow(2)]);
  const props = { open: true, cluster, nodes: viewNodes(cluster, members, sampleTrail) };
  const text = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } }).text();
  expect(text).toContain('Recover from n3');
  expect(text).not.toContain('The other nodes cannot join');
});

it('offers only Close once the node runs the new cluster alone', async () => {
  setActivePinia(createPinia());
  fakeEngine.local.recoverFrom.mockRejectedValue({ code: 'RECOVERED_ALONE', data: { node: 'n3' } });
  const cluster = sampleCluster([killed, killed, up]);
  const props = { open: true, cluster, nodes: viewNodes(cluster, sampleMembers(), sampleTrail) };
  const dialog = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } });
  await dialog.findAll('button').at(-1)?.trigger('click');
  await flushPromises();
  expect(dialog.text()).toContain('n3 now runs the new cluster');
  expect(dialog.findAll('button').at(-1)?.text()).toBe('Close');
});

it('keeps telling what the nodes had before while the recovery runs', async () => {
  setActivePinia(createPinia());
  fakeEngine.local.recoverFrom.mockReturnValue(new Promise(() => undefined));
  const cluster = sampleCluster([killed, killed, up]);
  const props = { open: true, cluster, nodes: viewNodes(cluster, sampleMembers(), sampleTrail) };
  const dialog = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } });
  await dialog.findAll('button').at(-1)?.trigger('click');
  const anew = sampleMembers([sampleRow(2, { status: sampleStatus(2, { raftIndex: '4' }) })]);
  await dialog.setProps({ nodes: viewNodes(cluster, anew, sampleTrail) });
  expect(dialog.text()).toContain('has entries up to 1,204');
});

it('keeps telling what a restore loses while it runs', async () => {
  setActivePinia(createPinia());
  const file = { fingerprint: 'f', revision: '5', size: 3e9, keys: 1, etcd: null };
  fakeEngine.local.lookAtSnapshot.mockResolvedValue({
    ...file,
    raises: true,
    hasAuth: false,
    hasAlarm: true,
    isDowngrading: false,
  });
  fakeEngine.local.databases.mockResolvedValue([]);
  fakeEngine.local.restore.mockReturnValue(new Promise(() => undefined));
  const props = { open: true, cluster: sampleCluster([killed]), revision: '777' };
  const dialog = mount(RestoreSnapshot, { props, global: { stubs: { UiDialog } } });
  await dialog.get('input').setValue('snapshot.db');
  await dialog.get('form').trigger('submit');
  await flushPromises();
  await dialog.findAll('button').at(-1)?.trigger('click');
  await dialog.setProps({ revision: '1000000005' });
  expect(dialog.text()).toContain('777');
  expect(dialog.text()).toContain('saved during an alarm');
  expect(dialog.text()).toContain('but the cluster’s quota is 2 GiB');
});

it.each(['data-older', 'data-corrupt'] as const)('does not suggest a node that ended with %s', (trouble) => {
  setActivePinia(createPinia());
  const reason = { trouble, detail: '' } as const;
  const cluster = sampleCluster([
    { kind: 'exited', how: 'itself', code: 2, at: killed.at, reason, tail: [] },
    killed,
    killed,
  ]);
  const props = { open: true, cluster, nodes: viewNodes(cluster, sampleMembers(), sampleTrail) };
  const text = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } }).text();
  expect(text).toContain('Recover from n2');
  expect(text.match(/had entries/g)).toHaveLength(2);
});

it.each([
  ['--enable-v2=true', true],
  ['--enable-v2=false', false],
])('with %s, warns that a recovery leaves the v2 keys behind: %s', (flag, warns) => {
  setActivePinia(createPinia());
  const cluster = sampleCluster([up, killed, killed], { tuning: { ...defaultTuning, extraFlags: [flag] } });
  const props = { open: true, cluster, nodes: viewNodes(cluster, sampleMembers(), sampleTrail) };
  const text = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } }).text();
  expect(text.includes('Only v3 keys go into the new cluster')).toBe(warns);
});

it('says which node is cut off', () => {
  setActivePinia(createPinia());
  const faults = [{ id: 'f', at: up.since, fault: { kind: 'cut-off', node: 'n1' } } as const];
  const cluster = sampleCluster([up, killed, up], { faults });
  const props = { open: true, cluster, nodes: viewNodes(cluster, sampleMembers(), sampleTrail) };
  const text = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } }).text();
  expect(text.match(/n\dcut off; /g)).toEqual(['n1cut off; ']);
});

it('says that a recovery was done in part, although the new cluster has a quorum', async () => {
  setActivePinia(createPinia());
  const cluster = sampleCluster([killed, killed, up]);
  const props = { open: true, cluster, nodes: viewNodes(cluster, sampleMembers(), sampleTrail) };
  const dialog = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } });
  fakeEngine.local.recoverFrom.mockImplementation(async () => {
    await dialog.setProps({ hasQuorum: true });
    return Promise.reject(Object.assign(new Error(), { code: 'RECOVERED_IN_PART', data: { node: 'n3' } }));
  });
  await dialog.findAll('button').at(-1)?.trigger('click');
  await flushPromises();
  expect(dialog.text()).toContain('n3 has the data of the new cluster');
  expect(dialog.text()).not.toContain('has a quorum again');
});

it('does not recover a cluster whose quorum came back while the dialog was open', async () => {
  setActivePinia(createPinia());
  const cluster = sampleCluster([killed, killed, up]);
  const props = { open: true, cluster, nodes: viewNodes(cluster, sampleMembers(), sampleTrail) };
  const dialog = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } });
  await dialog.setProps({ hasQuorum: true });
  expect(dialog.text()).toContain('The cluster has a quorum again');
  expect(dialog.get('button:disabled').text()).toBe('Recover from n3');
});

it('suggests no node during a CORRUPT alarm, which may name a healthy one', () => {
  setActivePinia(createPinia());
  const cluster = sampleCluster([up, killed, killed]);
  const errors = [`memberID:${BigInt(`0x${sampleStatus(0).memberId}`)} alarm:CORRUPT `];
  const rows = [0, 1, 2].map((index) => sampleRow(index, { status: sampleStatus(index, { errors }) }));
  const props = { open: true, cluster, nodes: viewNodes(cluster, sampleMembers(rows), sampleTrail) };
  const text = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } }).text();
  expect(text).not.toMatch(/Recover from n\d/);
  expect(text).toContain('the alarm may name a healthy one');
  expect(text.match(/named by the CORRUPT alarm/g)).toHaveLength(1);
});

it.each([
  [[`memberID:${BigInt(`0x${sampleStatus(0).memberId}`)} alarm:NOSPACE `], true],
  [[], false],
])('warns that a recovery does not end an alarm: %j', (errors, warns) => {
  setActivePinia(createPinia());
  const cluster = sampleCluster([up, killed, killed]);
  const rows = [0, 1, 2].map((index) => sampleRow(index, { status: sampleStatus(index, { errors }) }));
  const props = { open: true, cluster, nodes: viewNodes(cluster, sampleMembers(rows), sampleTrail) };
  const text = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } }).text();
  expect(text.includes('An alarm is active')).toBe(warns);
});

it('suggests no node when they have data of different clusters', () => {
  setActivePinia(createPinia());
  const failure = { code: 'NODE_DATA_MIXED', data: { node: 'n3', other: 'n1' } } as const;
  const cluster = sampleCluster([killed, killed, { kind: 'failed', at: killed.at, failure }]);
  const props = { open: true, cluster, nodes: viewNodes(cluster, sampleMembers(), sampleTrail) };
  const text = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } }).text();
  expect(text).toContain('cannot be compared');
  expect(text).not.toContain('Recover from n');
});
