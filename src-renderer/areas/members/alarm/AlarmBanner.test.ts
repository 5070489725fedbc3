import type { MemberRow, MembersState, MemberStatus } from '@shared/contract/members';
import type { MemberSpace } from '@shared/contract/storage';
import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { effectScope, shallowReactive } from 'vue';
import { registerCommands } from '../../../actions/commands';
import type { useConnection } from '../../../connection/current';
import type { StorePart } from '../../../connection/store-part.fixture';
import type { useMaintenanceJob } from '../../../jobs/maintenance-job';
import {
  memberIds,
  sampleCluster,
  sampleList,
  sampleMembers,
  sampleRow,
  sampleStatus,
} from '../../../members/sample';
import type { useStorage } from '../../../members/storage';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import UiConfirm from '../../../ui/overlays/UiConfirm.vue';
import AlarmBanner from './AlarmBanner.vue';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
const { clusterId } = sampleStatus(0);
const ref = { kind: 'local', cluster: 'c1' } as const;
const connection: StorePart<typeof useConnection, 'ref' | 'cluster' | 'find'> = shallowReactive({
  ref,
  cluster: null,
  find: () => undefined,
});
const confirmed = { context: { confirmed: true } };
vi.mock('../../../connection/current', () => ({ useConnection: () => connection }));
const members = shallowReactive({ state: sampleMembers() });
vi.mock('../../../members/members', () => ({ useMembers: () => members }));
const latest: StorePart<typeof useMaintenanceJob, 'job' | 'startedHere' | 'runs'> = shallowReactive({
  job: null,
  startedHere: null,
  runs: () => false,
});
vi.mock('../../../jobs/maintenance-job', () => ({ useMaintenanceJob: () => latest }));
const storage: StorePart<typeof useStorage, 'state'> = shallowReactive({ state: null });
vi.mock('../../../members/storage', async (original) => ({
  ...(await original<object>()),
  useStorage: () => storage,
}));
enableAutoUnmount(afterEach);

const MIB = 2 ** 20;
const raised = (kind: string) => `memberID:${BigInt(`0x${memberIds[1]}`)} alarm:${kind} `;

function stateWith(...errors: string[]) {
  const full = { errors, dbSize: 9 * MIB, dbSizeInUse: 8 * MIB, dbSizeQuota: 8 * MIB };
  const rows = [0, 1, 2].map((index) => sampleRow(index, { status: sampleStatus(index, full) }));
  return sampleMembers(rows);
}

function measure({ rows }: MembersState): void {
  const spaces = rows.flatMap(({ name, endpoint, status }): MemberSpace[] => {
    if (!status) return [];
    const { memberId, isLearner, dbSize, dbSizeInUse, dbSizeQuota } = status;
    const quota = dbSizeQuota && dbSizeQuota > 0 ? dbSizeQuota : null;
    const quotaSource = quota ? 'status' : dbSizeQuota ? 'off' : 'unknown';
    const sizes = { size: dbSize ?? 0, inUse: dbSizeInUse ?? 0, growth: null };
    return [{ memberId, name, endpoint, isLearner, isLeader: false, quota, quotaSource, ...sizes }];
  });
  Object.assign(storage, { state: { members: spaces, unreached: [], hindrance: null, live: null } });
}

function show(...errors: string[]) {
  setActivePinia(createPinia());
  members.state = stateWith(...errors);
  measure(members.state);
  return mount(AlarmBanner, { props: { state: members.state } });
}

function tell(wrapper: ReturnType<typeof show>, state: MembersState): Promise<void> {
  measure(state);
  return wrapper.setProps({ state });
}

/** A job that this window started ends well. */
async function finish(kind: 'compact' | 'defragment', revision = '1000000'): Promise<void> {
  const id = crypto.randomUUID();
  for (const state of ['running', 'done']) {
    Object.assign(latest, { startedHere: id, job: { id, kind, about: { revision }, status: { state } } });
    await flushPromises();
  }
}

test('without an alarm there is no banner', () => {
  expect(show('etcdserver: no leader').text()).toBe('');
});

test('an alarm keeps the name of its member while that member is down', async () => {
  const wrapper = show();
  const state = stateWith(raised('CORRUPT'));
  const failure = { code: 'NO_LEADER', data: { endpoint: 'http://127.0.0.1:2381' } } as const;
  const rows = state.rows.map((row) => (row.name === 'n2' ? { ...row, failure } : row));
  await tell(wrapper, { ...state, rows });
  expect(wrapper.text()).toContain('n2');
  expect(wrapper.text()).not.toContain(memberIds[1]);
});

test('an alarm that came with a snapshot is of a former member, once all members are known', async () => {
  const wrapper = show();
  const state = { ...stateWith('memberID:2748 alarm:NOSPACE '), list: sampleList('n1', 'n2', 'n3') };
  await tell(wrapper, state);
  expect(wrapper.text()).toContain('The database of former member abc has');
  await tell(wrapper, { ...state, list: null });
  expect(wrapper.text()).toContain('The database of abc has');
});

test('a full database names the member, and each step is one button that says when it is done', async () => {
  const wrapper = show(raised('NOSPACE'));
  expect(wrapper.get('[role="alert"]').text()).toContain('The database of n2 has reached its quota');
  expect(wrapper.text()).toContain('8 MiB of');
  expect(wrapper.text()).toContain('Then delete keys and repeat these steps, or');
  const buttons = wrapper.findAll('button');
  expect(buttons.map((each) => each.text())).toEqual(['Compact…', 'Defragment…', 'Disarm alarms']);
  const scope = effectScope();
  onTestFinished(() => scope.stop());
  const jobs = ['compact', 'defragment'] as const;
  scope.run(() =>
    registerCommands(
      jobs.map((kind) => ({ id: `storage.${kind}`, title: kind, run: () => void finish(kind) })),
    ),
  );
  for (const at of jobs.keys()) {
    expect(wrapper.findAll('li')[at]?.text()).not.toContain('Done');
    await buttons[at]?.trigger('click');
    await vi.waitFor(() => expect(wrapper.findAll('li')[at]?.text()).toContain('Done'));
  }
  fakeEngine.members.disarm.mockResolvedValue();
  fakeEngine.members.refresh.mockResolvedValue();
  await buttons[2]?.trigger('click');
  await flushPromises();
  const alarm = { memberId: memberIds[1], kind: 'nospace' };
  expect(fakeEngine.members.disarm).toHaveBeenCalledWith({ connection: ref, clusterId, alarm }, {});
});

test('a compaction that kept history and freed too little is not done, and leads to keeping less', async () => {
  const wrapper = show(raised('NOSPACE'));
  await finish('compact', '2');
  expect(wrapper.get('li').text()).toContain('keep only the current values');
  expect(wrapper.text()).not.toContain('Done');
  await finish('compact');
  expect(wrapper.get('li').text()).toMatch(/^Discard old history.*Done/s);
});

test('the steps name the members that no endpoint leads to, which need their space back as well', async () => {
  const wrapper = show();
  const rows = [sampleRow(0, { status: sampleStatus(0, { errors: [raised('NOSPACE')] }) })];
  await tell(wrapper, { ...sampleMembers(rows), list: sampleList('n1', 'n2', 'n3') });
  expect(wrapper.findAll('li')[2]?.text()).toMatch(/^Defragment n2.* n3 as well/);
  await tell(wrapper, { ...sampleMembers(rows), list: sampleList('n1') });
  expect(wrapper.text()).not.toContain('as well');
});

test('a member that has the name of another one needs its space back, too', async () => {
  const wrapper = show();
  const rows = [sampleRow(0, { status: sampleStatus(0, { errors: [raised('NOSPACE')] }) })];
  await tell(wrapper, { ...sampleMembers(rows), list: sampleList('n1', 'n1') });
  expect(wrapper.text()).toContain('Defragment n1 as well');
});

test('behind a proxy, which lists no members, the steps say that every member needs its space back', async () => {
  const wrapper = show();
  const rows = [sampleRow(0, { status: sampleStatus(0, { errors: [raised('NOSPACE')] }) })];
  await tell(wrapper, { ...sampleMembers(rows), list: null });
  expect(wrapper.findAll('li')[2]?.text()).toContain('Defragment each member at its own address');
  await tell(wrapper, { ...sampleMembers(rows), list: sampleList('n1') });
  expect(wrapper.text()).not.toContain('its own address');
});

test('a step stays done while another area is shown or no member answers, and until the alarm has ended', async () => {
  const wrapper = show(raised('NOSPACE'));
  const state = stateWith(raised('NOSPACE'));
  await finish('compact');
  const failure = { code: 'NO_LEADER', data: { endpoint: '' } } as const;
  wrapper.unmount();
  const textAfter = async (row: MemberRow) => {
    members.state = sampleMembers([row]);
    await flushPromises();
    members.state = state;
    return mount(AlarmBanner, { props: { state } }).text();
  };
  expect(await textAfter(sampleRow(0, { failure }))).toContain('Done');
  expect(await textAfter(sampleRow(0))).not.toContain('Done');
});

test('an alarm has ended when only a member that is behind still reports it', async () => {
  const wrapper = show();
  const textAt = async (raftAppliedIndex: string) => {
    const status = sampleStatus(1, { errors: [raised('NOSPACE')], raftAppliedIndex });
    await tell(wrapper, sampleMembers([sampleRow(0), sampleRow(1, { status })]));
    return wrapper.text();
  };
  expect(await textAt('999')).toBe('');
  expect(await textAt('1205')).toContain('refuses writes');
});

test.each([1, 2])(
  'a full learner has its name and a step without a button, with %i endpoints',
  async (count) => {
    const wrapper = show();
    const rows = Array.from({ length: count }, (_, index) =>
      sampleRow(index, {
        status: sampleStatus(index, {
          errors: [raised('NOSPACE')],
          isLearner: index === 1,
          dbSize: 9 * MIB,
          dbSizeQuota: 8 * MIB,
        }),
      }),
    );
    const list = sampleList('n1', 'n2').map((member, index) => ({ ...member, isLearner: index === 1 }));
    await tell(wrapper, { ...sampleMembers(rows), list });
    expect(wrapper.text()).toContain('The database of n2 has');
    expect(wrapper.text()).toContain('Promote and defragment n2');
    expect(wrapper.findAll('button').map((each) => each.text())).toEqual([
      'Compact…',
      'Defragment…',
      'Disarm alarms',
    ]);
  },
);

test('data that differs is told as such, with the way to repair it', () => {
  const wrapper = show(raised('CORRUPT'));
  expect(wrapper.get('[role="alert"]').text()).toContain('alarm CORRUPT, raised for n2');
  expect(wrapper.findAll('li')).toEqual([]);
});

test('data that differs is told, too, when etcd cannot say whose is wrong', async () => {
  const wrapper = show('alarm:CORRUPT ');
  await tell(wrapper, { ...stateWith('alarm:CORRUPT '), list: sampleList('n1', 'n2', 'n3') });
  expect(wrapper.get('[role="alert"]').text()).toContain('etcd does not say whose data is wrong');
  expect(wrapper.text()).not.toContain('no longer among');
  fakeEngine.members.disarm.mockResolvedValue();
  fakeEngine.members.refresh.mockResolvedValue();
  fakeEngine.members.disarm.mockClear();
  await wrapper.get('button:last-child').trigger('click');
  expect(fakeEngine.members.disarm).not.toHaveBeenCalled();
  const question = wrapper.findAllComponents(UiConfirm).at(-1);
  expect(question?.props()).toMatchObject({ open: true });
  question?.vm.$emit('confirm');
  await flushPromises();
  const alarm = { memberId: '0', kind: 'corrupt' };
  expect(fakeEngine.members.disarm).toHaveBeenCalledWith({ connection: ref, clusterId, alarm }, confirmed);
});

test.each([
  [[9, 1, 1], 'The data of n1 differs from that of the majority (n2, n3). Choose “Replace…”'],
  [[1, 2, 3], '(n1 | n2 | n3). Quorate cannot tell whose data is right'],
  [[1, 2], 'No majority is known to have the same data (n1 | n2). The other voting members'],
  [[1, 1], 'n1, n2 have the same data. The other voting members'],
  [[1, 1, 1], 'All voting members have the same data at revision 9'],
])('the hashes %j decide the verdict, not the alarm', async (hashes, verdict) => {
  const wrapper = show();
  const rows = stateWith(raised('CORRUPT')).rows.slice(0, hashes.length);
  await tell(wrapper, { ...sampleMembers(rows), list: sampleList('n1', 'n2', 'n3') });
  expect(wrapper.text()).not.toContain('Replace');
  fakeEngine.storage.compareHashes.mockResolvedValue({
    revision: '9',
    voters: 3,
    hashes: hashes.map((hash, at) => ({ name: `n${at + 1}`, hash })),
    isMixed: false,
  });
  await wrapper.get('button').trigger('click');
  await flushPromises();
  expect(wrapper.text()).toContain(verdict);
  await tell(wrapper, { ...sampleMembers(rows), list: sampleList('n1', 'n2') });
  expect(wrapper.text()).not.toContain(verdict);
});

test('one voter and its learner are told to choose whom to trust', async () => {
  const wrapper = show();
  const list = sampleList('n1', 'n2').map((member, at) => ({ ...member, isLearner: at === 1 }));
  await tell(wrapper, { ...stateWith(raised('CORRUPT')), list });
  expect(wrapper.text()).toContain('“Recover from one node…”');
  expect(wrapper.text()).not.toContain('hashkv');
});

test('a long name does not fill the banner', async () => {
  const wrapper = show();
  const state = stateWith(raised('NOSPACE'), raised('CORRUPT'));
  await tell(wrapper, { ...state, rows: state.rows.map((row) => ({ ...row, name: 'W'.repeat(500) })) });
  expect(wrapper.text()).toContain('W…');
  expect(wrapper.text()).not.toMatch(/W{61}/);
});

test('once there is room, only disarming is offered, also after a step in the banner', async () => {
  const wrapper = show(raised('NOSPACE'));
  await finish('compact');
  const roomy = { errors: [raised('NOSPACE')], dbSize: 9 * MIB, dbSizeQuota: 100 * MIB };
  const rows = [0, 1, 2].map((index) => sampleRow(index, { status: sampleStatus(index, roomy) }));
  await tell(wrapper, { ...sampleMembers(rows), list: sampleList('n1', 'n2', 'n3') });
  expect(wrapper.findAll('button').map((each) => each.text())).toEqual(['Disarm alarms']);
  await tell(wrapper, { ...sampleMembers(rows.slice(1)), list: sampleList('n1', 'n2', 'n3') });
  expect(wrapper.get('button').text()).toBe('Compact…');
});

/** n2 has raised NOSPACE. Each member has 3 MiB, and the quota at its place. */
function withQuotas(...quotas: MemberStatus['dbSizeQuota'][]) {
  const used = { errors: [raised('NOSPACE')], dbSize: 3 * MIB, dbSizeInUse: 3 * MIB };
  const rows = quotas.map((dbSizeQuota, at) =>
    sampleRow(at, { status: sampleStatus(at, { ...used, dbSizeQuota }) }),
  );
  return { ...sampleMembers(rows), list: sampleList('n1', 'n2', 'n3') };
}

test('each member is measured by its own quota', async () => {
  const wrapper = show();
  const textWith = async (...quotas: MemberStatus['dbSizeQuota'][]) => {
    await tell(wrapper, withQuotas(...quotas));
    return wrapper.text();
  };
  expect(await textWith(100 * MIB, 2 * MIB, 100 * MIB)).toMatch(/n2 has reached.*3 MiB of 2 MiB in use/);
  expect(await textWith(100 * MIB, null, 100 * MIB)).toContain('n2 has reached');
  expect(await textWith(-1, -1, -1)).toMatch(/has room again.*3 MiB in use/);
  // n2 does not answer, and the quota of n1 says nothing about it.
  expect(await textWith(100 * MIB)).toMatch(/n2 has reached.*stay\.\s*3 MiB in use/);
});

test('a joining node needs no step, and a promoted one is not called a learner', async () => {
  const wrapper = show();
  onTestFinished(() => void Object.assign(connection, { cluster: null }));
  const list = sampleList('n1', 'n2', 'n3').map((member, at) => ({ ...member, isLearner: at === 2 }));
  const textWith = async (quota: number, joins: 'voter' | null) => {
    const cluster = sampleCluster();
    const nodes = cluster.nodes.map((node) => (node.name === 'n3' ? { ...node, joins } : node));
    Object.assign(connection, { cluster: { ...cluster, nodes } });
    await tell(wrapper, { ...withQuotas(quota, quota), list });
    return wrapper.text();
  };
  expect(await textWith(100 * MIB, 'voter')).toContain('has room again');
  expect(await textWith(2 * MIB, 'voter')).not.toContain('n3');
  expect(await textWith(2 * MIB, null)).toContain('Promote and defragment n3');
  await tell(wrapper, { ...stateWith(raised('NOSPACE')), list });
  expect(wrapper.text()).not.toContain('Promote');
});

test('the only member is not told to delete its data', async () => {
  const wrapper = show();
  const errors = [`memberID:${BigInt(`0x${memberIds[0]}`)} alarm:CORRUPT `];
  const rows = [sampleRow(0, { status: sampleStatus(0, { errors }) })];
  await tell(wrapper, { ...sampleMembers(rows), list: sampleList('n1') });
  expect(wrapper.text()).toContain('Keep its data folder, and restore a snapshot');
});

test('the steps for a full database do not disarm the alarm of data that differs', async () => {
  const wrapper = show(raised('NOSPACE'), raised('CORRUPT'));
  const last = wrapper.get('li:last-child');
  expect(last.find('button').exists()).toBe(false);
  expect(last.text()).toContain('Deal with the CORRUPT alarm above first');
  await tell(wrapper, stateWith(raised('NOSPACE')));
  expect(wrapper.get('li:last-child button').text()).toBe('Disarm alarms');
});

test('the banner says when the member that the alarm names has left', async () => {
  const wrapper = show();
  // The fourth member of a sample list has this ID.
  const errors = ['memberID:227 alarm:CORRUPT '];
  const rows = [0, 1, 2].map((index) => sampleRow(index, { status: sampleStatus(index, { errors }) }));
  const among = async (voters: string[]) => {
    await tell(wrapper, { ...sampleMembers(rows), list: sampleList(...voters) });
    return wrapper.text();
  };
  expect(await among(['n1', 'n2', 'n3', 'not asked'])).not.toContain('no longer in the cluster');
  expect(await among(['n1', 'n2', 'n3'])).toContain('no longer in the cluster');
});

test('a step that ends after the user has switched connections is not marked as done there', async () => {
  const wrapper = show(raised('NOSPACE'));
  onTestFinished(() => void Object.assign(connection, { ref }));
  Object.assign(latest, {
    startedHere: 'j',
    job: { id: 'j', kind: 'compact', status: { state: 'running' } },
  });
  Object.assign(connection, { ref: { kind: 'local', cluster: 'c2' } });
  await flushPromises();
  Object.assign(latest, { job: { id: 'j', kind: 'compact', status: { state: 'done' } } });
  await flushPromises();
  expect(wrapper.text()).not.toContain('Done');
});

test('behind a proxy an alarm names the ID of its member', async () => {
  const wrapper = show();
  await tell(wrapper, { ...stateWith(raised('NOSPACE')), isProxied: true });
  expect(wrapper.text()).toContain(`The database of ${memberIds[1]} has`);
});

test.each<[string, (row: MemberRow) => MemberRow]>([
  ['other endpoints', (row) => ({ ...row, endpoint: `${row.endpoint}0` })],
  ['another cluster ID', (row) => ({ ...row, status: row.status && { ...row.status, clusterId: 'ff' } })],
])('with %s, no step is done', async (_, changed) => {
  const wrapper = show(raised('NOSPACE'));
  await finish('compact');
  expect(wrapper.html()).toContain('Done');
  members.state = { ...members.state, rows: members.state.rows.map(changed) };
  await tell(wrapper, members.state);
  expect(wrapper.html()).not.toContain('Done');
});

test('a step is open again when it can free more: all after a deletion, and a defragmentation after a compaction', async () => {
  const wrapper = show(raised('NOSPACE'));
  const done = () => wrapper.findAll('li').flatMap((step, at) => (step.text().includes('Done') ? at : []));
  const reach = (revision: string) => {
    const rows = members.state.rows.map((row) => ({
      ...row,
      status: row.status && { ...row.status, revision },
    }));
    members.state = { ...members.state, rows };
    return flushPromises();
  };
  await reach('9900');
  await finish('defragment');
  expect(done()).toEqual([1]);
  await finish('compact');
  await reach('9899');
  await reach('9900');
  expect(done()).toEqual([0]);
  await reach('9901');
  expect(done()).toEqual([]);
});

test.each([
  ['3.4.16', 'etcd 3.4.16 also refuses Quorate’s guarded deletions'],
  ['3.4.20', 'allows reads and deletions'],
])('a full database of etcd %s tells how keys can be deleted', async (version, text) => {
  const wrapper = show();
  const status = sampleStatus(1, { version, errors: [raised('NOSPACE')] });
  await tell(wrapper, sampleMembers([sampleRow(1, { status })]));
  expect(wrapper.text()).toContain(text);
});
