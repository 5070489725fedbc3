import { type Cluster, defaultTuning } from '@shared/contract/local';
import type { MembersState } from '@shared/contract/members';
import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import {
  asksForUser,
  killed,
  sampleCluster,
  sampleMembers,
  sampleRow,
  sampleStatus,
  sampleTrail,
  up,
  sampleViews,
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
    indexes.map((index, at) => ({
      node: `n${at + 1}`,
      index,
      applied: index,
      revision: null,
      clusterId: 'c1',
    })),
  );
beforeEach(() => void onDisk('1204', '1204', '1204'));

/** The dialog of a recovery, once it has read the disks. */
async function recoverDialog(cluster: Cluster, members: MembersState | null = sampleMembers()) {
  setActivePinia(createPinia());
  const props = { open: true, cluster, nodes: sampleViews(cluster, members, sampleTrail) };
  const dialog = mount(RecoverCluster, { props, global: { stubs: { UiDialog } } });
  await flushPromises();
  return dialog;
}

it('suggests a node that runs, and says which do not', async () => {
  const cluster = sampleCluster([killed, killed, up]);
  const text = (await recoverDialog(cluster)).text();
  expect(text).toContain('Recover from n3');
  expect(text.match(/n\dnot running/g)).toEqual(['n1not running', 'n2not running']);
});

it('does not promise to keep data whose files were deleted', async () => {
  const cluster = sampleCluster([{ kind: 'paused', pid: 1, since: '', isLosingData: true }, killed, up]);
  const text = (await recoverDialog(cluster)).text();
  expect(text).toContain('The data of n1 was deleted');
  expect(text).not.toMatch(/old data is kept|gets its data back/);
});

it('suggests no node that has not joined, and says that it may lack keys', async () => {
  const { nodes, ...rest } = sampleCluster([killed, killed]);
  const joining = nodes.map((node, at) =>
    at === 0 ? node : ({ ...node, joins: 'voter', awaitsData: true } as const),
  );
  const cluster = { ...rest, nodes: joining };
  const text = (await recoverDialog(cluster, null)).text();
  expect(text).toContain('n2has not finished joining; may lack some or all keys');
  expect(text).toContain('Recover from n1');
});

it('prefers a voter to a learner with the same entries, and says that a learner gets a vote', async () => {
  const { nodes, ...rest } = sampleCluster([killed, killed, up]);
  const cluster = { ...rest, nodes: nodes.map((node) => ({ ...node, isLearner: node.name === 'n3' })) };
  const dialog = await recoverDialog(cluster, null);
  expect(dialog.text()).toContain('Recover from n1');
  expect(dialog.text()).toContain('n3learner; ');
  expect(dialog.text()).not.toContain('is a learner');
  await dialog.findAll('[role=radio]').at(-1)?.trigger('click');
  expect(dialog.text()).toContain(
    'n3 is a learner. The recovery makes it a voter, so the cluster will have 3 voters.',
  );
});

it('warns of a node whose last entry is unknown', async () => {
  onDisk('1204');
  const dialog = await recoverDialog(sampleCluster([up, killed]));
  await dialog.findAll('[role=radio]').at(-1)?.trigger('click');
  expect(dialog.text()).toContain('n2 may be behind n1');
});

it('follows the best node until the user picks one, warns of a worse one, and forgets it in the next outage', async () => {
  onDisk('41', '40', '40');
  const dialog = await recoverDialog(sampleCluster([killed, killed, up]));
  expect(dialog.text()).toContain('Recover from n1');
  onDisk('41', '40', '84');
  await dialog.setProps({ cluster: sampleCluster([killed, killed, killed]) });
  await flushPromises();
  expect(dialog.text()).toContain('Recover from n3');
  expect(dialog.text()).not.toContain('fewer entries');
  await dialog.get('[role=radio]').trigger('click');
  expect(dialog.text()).toContain('n1 has saved fewer entries than n3');
  await dialog.setProps({ hasQuorum: true });
  await dialog.setProps({ hasQuorum: false });
  expect(dialog.text()).toContain('Recover from n3');
});

it('does not suggest a node whose folder has got an older copy since its last answer', async () => {
  onDisk('9', '9', '1204');
  expect((await recoverDialog(sampleCluster([killed, killed, killed]))).text()).toContain('Recover from n3');
});

it('goes by the last answers among nodes that have saved the same', async () => {
  const ahead = sampleRow(1, { status: sampleStatus(1, { raftIndex: '1205' }) });
  const members = sampleMembers([sampleRow(0), ahead, sampleRow(2)]);
  const dialog = await recoverDialog(sampleCluster([killed, killed, up]), members);
  expect(dialog.text()).toContain('Recover from n2');
});

it('suggests a running node that has not answered yet, and says whose port is taken', async () => {
  const failure = { code: 'NODE_PORT_TAKEN', data: { node: 'n2', port: 2381, by: null, pid: null } } as const;
  const members = sampleMembers([sampleRow(0, { status: null }), sampleRow(1), sampleRow(2)]);
  const cluster = sampleCluster([up, { kind: 'failed', at: killed.at, failure }, killed]);
  const text = (await recoverDialog(cluster, members)).text();
  expect(text).toContain('Recover from n1');
  expect(text).toContain('n2port 2381 was in use at its last start; not running');
});

it('does not suggest a node whose data was deleted, although it was further', async () => {
  const gone = { ...killed, isDataGone: true } as const;
  const cluster = sampleCluster([gone, gone, up]);
  onDisk('1204', '1204', '1200');
  const text = (await recoverDialog(cluster)).text();
  expect(text).toContain('Recover from n3');
  expect(text.match(/data missing/g)).toHaveLength(2);
});

it.each([
  ['n3', ['1300', '1300', '1400']],
  ['n2', ['1300', '1400', '1200']],
])('suggests %s by its disk when authentication hides how far the nodes have come', async (best, indexes) => {
  onDisk(...indexes);
  const cluster = sampleCluster([killed, killed, up]);
  const hidden = sampleRow(2, {
    ...asksForUser,
    hidStatus: true,
    status: sampleStatus(2, { raftIndex: '1200' }),
  });
  const members = sampleMembers([sampleRow(0), sampleRow(1), hidden]);
  const dialog = await recoverDialog(cluster, members);
  expect(dialog.text()).toContain(`Recover from ${best}`);
  expect(dialog.text()).toContain('The other nodes cannot join');
});

it('goes by the disks when no node has answered since the app started', async () => {
  onDisk('220', '220', '9');
  const cluster = sampleCluster([killed, killed, { ...up, kind: 'starting' }]);
  const dialog = await recoverDialog(cluster, sampleMembers([]));
  expect(dialog.text()).toContain('n1not running; has saved entries up to 220');
  expect(dialog.text()).toContain('Recover from n1');
  await dialog.findAll('[role=radio]').at(-1)?.trigger('click');
  expect(dialog.text()).toContain('n3 has saved fewer entries than n1');
});

it('points to the copy of a node whose data is gone', async () => {
  const cluster = sampleCluster([{ ...killed, isDataGone: true }, killed, killed]);
  for (const node of cluster.nodes) Object.assign(node, { copiedAt: killed.at });
  const text = (await recoverDialog(cluster)).text();
  expect(text.match(/You copied the data of n\d/g)).toEqual(['You copied the data of n1']);
});

it('says that a removed node becomes a member again', async () => {
  const cluster = sampleCluster([up, killed, killed]);
  expect((await recoverDialog(cluster)).text()).not.toContain('a member again');
  for (const node of cluster.nodes.slice(2)) Object.assign(node, { isRemoved: true });
  expect((await recoverDialog(cluster)).text()).toContain(
    'n3 was removed from the cluster, and becomes a member again',
  );
});

it('does not compare the disks of different clusters', async () => {
  fakeEngine.local.savedEntries.mockResolvedValue([
    { node: 'n1', index: '220', applied: '220', revision: '9', clusterId: 'c1' },
    { node: 'n2', index: '9', applied: '9', revision: '2', clusterId: 'c2' },
  ]);
  const cluster = sampleCluster([killed, killed]);
  const dialog = await recoverDialog(cluster, sampleMembers([]));
  expect(dialog.text()).toContain('cannot be compared');
  expect(dialog.text()).not.toContain('Recover from n');
});

it.each([
  ['7', /n2not running; has saved entries up to 31, at revision 5.*different histories.*Recover$/s],
  ['5', /Recover from n2$/],
])(
  'compares the revisions too, when the node with fewer entries is at revision %s',
  async (revision, text) => {
    fakeEngine.local.savedEntries.mockResolvedValue([
      { node: 'n1', index: '26', applied: '26', revision, clusterId: 'c1' },
      { node: 'n2', index: '31', applied: '31', revision: '5', clusterId: 'c1' },
    ]);
    expect((await recoverDialog(sampleCluster([killed, killed]), sampleMembers([]))).text()).toMatch(text);
  },
);

it('counts the entries that a killed node has only in its log', async () => {
  fakeEngine.local.savedEntries.mockResolvedValue([
    { node: 'n1', index: '31', applied: '31', revision: '6', clusterId: 'c1' },
    { node: 'n2', index: '50', applied: '25', revision: '5', clusterId: 'c1' },
  ]);
  const dialog = await recoverDialog(sampleCluster([killed, killed]), sampleMembers([]));
  expect(dialog.text()).toMatch(/up to 50, at revision 5 or later.*Recover from n2$/s);
});

it('suggests no node when no disk can be read', async () => {
  onDisk();
  const dialog = await recoverDialog(sampleCluster([killed, killed, up]));
  expect(dialog.text()).toContain('does not know which node has the most');
  expect(dialog.get('button:disabled').text()).toBe('Recover');
});

it('warns of members that were added by hand, and of a downgrade that keeps the others from joining', async () => {
  const cluster = sampleCluster([killed, killed, up]);
  const status = sampleStatus(2, { version: '3.6.16', downgrade: { enabled: true, target: '3.5.0' } });
  const text = (await recoverDialog(cluster, sampleMembers([sampleRow(2, { status })]))).text();
  expect(text).toContain('If you added a member with etcdctl, stop it yourself');
  expect(text).toContain('A downgrade is under way');
});

it('does not warn of authentication that was turned off after a node had stopped', async () => {
  const cluster = sampleCluster([killed, killed, up]);
  const members = sampleMembers([sampleRow(0, { hidStatus: true }), sampleRow(1), sampleRow(2)]);
  const text = (await recoverDialog(cluster, members)).text();
  expect(text).toContain('Recover from n3');
  expect(text).not.toContain('The other nodes cannot join');
});

it('offers only Close once the node runs the new cluster alone', async () => {
  fakeEngine.local.recoverFrom.mockRejectedValue({ code: 'RECOVERED_ALONE', data: { node: 'n3' } });
  const cluster = sampleCluster([killed, killed, up]);
  const dialog = await recoverDialog(cluster);
  await dialog.findAll('button').at(-1)?.trigger('click');
  await flushPromises();
  expect(dialog.text()).toContain('n3 now runs the new cluster');
  expect(dialog.findAll('button').at(-1)?.text()).toBe('Close');
});

it('keeps telling what the nodes had before while the recovery runs', async () => {
  fakeEngine.local.recoverFrom.mockReturnValue(new Promise(() => undefined));
  const cluster = sampleCluster([killed, killed, up]);
  const dialog = await recoverDialog(cluster);
  await dialog.findAll('button').at(-1)?.trigger('click');
  onDisk('0', '0', '4');
  await dialog.setProps({ hasQuorum: true });
  await flushPromises();
  expect(dialog.text()).toContain('n3has saved entries up to 1,204');
});

it('reads the disks again once a failed recovery has put the data back', async () => {
  let fail: (error: unknown) => void = () => undefined;
  fakeEngine.local.recoverFrom.mockReturnValue(new Promise((_, reject) => (fail = reject)));
  const dialog = await recoverDialog(sampleCluster([killed, killed, up]));
  await dialog.findAll('button').at(-1)?.trigger('click');
  onDisk('53');
  await dialog.setProps({ cluster: sampleCluster([killed, killed, killed]) });
  await flushPromises();
  onDisk('49', '51', '51');
  fail({ code: 'DISK_FULL', data: { path: '/data' } });
  await flushPromises();
  expect(dialog.text().match(/up to \d+/g)).toEqual(['up to 49', 'up to 51', 'up to 51']);
});

it('keeps telling what a restore loses while it runs', async () => {
  setActivePinia(createPinia());
  const file = { fingerprint: 'f', revision: '5', size: 3e9, keys: null, etcd: null };
  fakeEngine.local.lookAtSnapshot.mockResolvedValue({
    ...file,
    raises: true,
    hasChecksum: false,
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
  expect(dialog.text()).toContain('Revision 5. There were too many keys to count.');
  expect(dialog.text()).toContain('saved during an alarm');
  expect(dialog.text()).toContain('has no checksum');
  expect(dialog.text()).toContain('but the cluster’s quota is 2 GiB');
});

it.each([
  [2 ** 30, true, true],
  [2 ** 30 - 1, true, false],
  [2 ** 30, false, false],
])('a snapshot of %i bytes, raised: %s, may outgrow 2 GiB: %s', async (size, raises, warns) => {
  setActivePinia(createPinia());
  const file = { fingerprint: 'f', revision: '5', size, keys: 1, etcd: null, raises };
  const flags = { hasChecksum: true, hasAuth: false, hasAlarm: false, isDowngrading: false };
  fakeEngine.local.lookAtSnapshot.mockResolvedValue({ ...file, ...flags });
  fakeEngine.local.databases.mockResolvedValue([]);
  const props = { open: true, cluster: sampleCluster([killed]), revision: null };
  const dialog = mount(RestoreSnapshot, { props, global: { stubs: { UiDialog } } });
  await dialog.get('input').setValue(' snapshot.db ');
  await dialog.get('form').trigger('submit');
  await flushPromises();
  expect(fakeEngine.local.lookAtSnapshot.mock.lastCall?.[0]).toMatchObject({ file: 'snapshot.db' });
  expect(dialog.text()).toContain('1 key at revision 5');
  expect(dialog.text().includes('can double during the restore')).toBe(warns);
});

it.each(['data-older', 'data-corrupt'] as const)(
  'does not suggest a node that ended with %s',
  async (trouble) => {
    if (trouble === 'data-older') onDisk('9', '1204', '1204');
    const reason = { trouble, detail: '' } as const;
    const cluster = sampleCluster([
      { kind: 'exited', how: 'itself', code: 2, at: killed.at, reason, tail: [] },
      killed,
      killed,
    ]);
    const text = (await recoverDialog(cluster)).text();
    expect(text).toContain('Recover from n2');
  },
);

it.each([
  ['--enable-v2=true', true],
  ['--enable-v2=false', false],
])('with %s, warns that a recovery leaves the v2 keys behind: %s', async (flag, warns) => {
  const cluster = sampleCluster([up, killed, killed], { tuning: { ...defaultTuning, extraFlags: [flag] } });
  const text = (await recoverDialog(cluster)).text();
  expect(text.includes('Only v3 keys go into the new cluster')).toBe(warns);
});

it('says which node is cut off or paused', async () => {
  const faults = [{ id: 'f', at: up.since, fault: { kind: 'cut-off', node: 'n1' } } as const];
  const cluster = sampleCluster([up, killed, { ...up, kind: 'paused' }], { faults });
  const text = (await recoverDialog(cluster)).text();
  expect(text.match(/n\d(cut off|paused); /g)?.sort()).toEqual(['n1cut off; ', 'n3paused; ']);
});

it('says that a recovery was done in part, although the new cluster has a quorum', async () => {
  const cluster = sampleCluster([killed, killed, up]);
  const dialog = await recoverDialog(cluster);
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
  const cluster = sampleCluster([killed, killed, up]);
  const dialog = await recoverDialog(cluster);
  await dialog.setProps({ hasQuorum: true });
  expect(dialog.text()).toContain('The cluster has a quorum again');
  expect(dialog.get('button:disabled').text()).toBe('Recover from n3');
});

it('suggests no node during a CORRUPT alarm, which may name a healthy one', async () => {
  const cluster = sampleCluster([up, killed, killed]);
  const errors = [`memberID:${BigInt(`0x${sampleStatus(0).memberId}`)} alarm:CORRUPT `];
  const rows = [0, 1, 2].map((index) => sampleRow(index, { status: sampleStatus(index, { errors }) }));
  const text = (await recoverDialog(cluster, sampleMembers(rows))).text();
  expect(text).not.toMatch(/Recover from n\d/);
  expect(text).toContain('the alarm may name a healthy one');
  expect(text.match(/named by the CORRUPT alarm/g)).toHaveLength(1);
});

it.each([
  [[`memberID:${BigInt(`0x${sampleStatus(0).memberId}`)} alarm:NOSPACE `], true],
  [[], false],
])('warns that a recovery does not end an alarm: %j', async (errors, warns) => {
  const cluster = sampleCluster([up, killed, killed]);
  const rows = [0, 1, 2].map((index) => sampleRow(index, { status: sampleStatus(index, { errors }) }));
  const text = (await recoverDialog(cluster, sampleMembers(rows))).text();
  expect(text.includes('An alarm is active')).toBe(warns);
});

it('suggests no node when they have data of different clusters', async () => {
  const failure = { code: 'NODE_DATA_MIXED', data: { node: 'n3', other: 'n1' } } as const;
  const cluster = sampleCluster([killed, killed, { kind: 'failed', at: killed.at, failure }]);
  const text = (await recoverDialog(cluster)).text();
  expect(text).toContain('cannot be compared');
  expect(text).not.toContain('Recover from n');
});
