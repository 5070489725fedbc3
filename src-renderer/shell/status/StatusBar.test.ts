import type { RemoteConnection } from '@shared/contract/connections';
import type { MemberRow, MembersState } from '@shared/contract/members';
import { enableAutoUnmount, mount } from '@vue/test-utils';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { reactive } from 'vue';
import type { useConnection } from '../../connection/current';
import type { StorePart } from '../../connection/store-part.fixture';
import type { useMembers } from '../../members/members';
import {
  killed,
  memberIds,
  sampleCluster,
  sampleList,
  sampleMembers,
  sampleRow,
  sampleStatus,
  unreachable,
  up,
  withHealth,
} from '../../members/sample';
import { fakeTransportState } from '../../rpc/fake-engine.fixture';
import StatusBar from './StatusBar.vue';

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
const connection = reactive<StorePart<typeof useConnection, 'cluster' | 'remote' | 'ready'>>({
  cluster: null,
  remote: null,
  ready: true,
});
vi.mock('../../connection/current', () => ({ useConnection: () => connection }));
const members = reactive<StorePart<typeof useMembers, 'state'>>({ state: null });
vi.mock('../../members/members', () => ({ useMembers: () => members }));
enableAutoUnmount(afterEach);

const endpoints = [0, 1, 2].map((index) => sampleRow(index).endpoint);
const remote: RemoteConnection = {
  id: 'r1',
  name: 'demo',
  colour: 'teal',
  endpoints,
  user: 'ann',
  tls: { ca: null, certificate: null, key: null, serverName: null, skipVerify: false },
  roundTripMs: 2000,
  hasPassword: true,
};
const rowsWith = (part: Partial<MemberRow>) => [0, 1, 2].map((index) => sampleRow(index, part));

function show(state: MembersState | null) {
  members.state = state && withHealth(state, { cluster: connection.cluster });
  return mount(StatusBar, {
    global: {
      stubs: { JobsStatus: true, JournalStatus: true, DatabaseFigure: true },
    },
  });
}

beforeEach(() => {
  connection.remote = remote;
  connection.cluster = null;
});

test('a cluster that is well is green, and names its leader', () => {
  const bar = show(sampleMembers());
  expect(bar.text()).toContain('3/3 up');
  expect(bar.text()).toContain('leader n1');
  expect(bar.find('.text-ok').text()).toBe('3/3 up');
});

test('a member that gets nothing from its leader is counted, and the bar is not green', () => {
  const bar = show(sampleMembers([sampleRow(0), sampleRow(1), sampleRow(2, { isStalled: true })]));
  expect(bar.findAll('.text-warn').map((each) => each.text())).toEqual(['3/3 up', '1 stalled']);
});

test('a paused node is not up, although its last call was answered', () => {
  connection.remote = null;
  connection.cluster = sampleCluster([up, up, { kind: 'paused', pid: 1, since: '' }]);
  expect(show(sampleMembers()).text()).toContain('2/3 up');
});

test('members that answer are not green while one of them knows no leader, or none does', () => {
  const lost = (index: number) => sampleRow(index, { status: sampleStatus(index, { leader: null }) });
  const one = show(sampleMembers([sampleRow(0), sampleRow(1), lost(2)]));
  expect(one.text()).toContain('leader n1');
  expect(one.find('.text-warn').text()).toBe('3/3 up');
  const all = show({ ...sampleMembers([lost(0), lost(1), lost(2)]), leader: null });
  expect(all.text()).toContain('no leader');
  expect(all.find('.text-warn').text()).toBe('3/3 up');
});

test('a leader that is paused leads no more, even while the others still name it', () => {
  connection.remote = null;
  connection.cluster = sampleCluster([{ ...up, kind: 'paused' }, up, up]);
  const bar = show(sampleMembers());
  expect(bar.text()).not.toContain('leader n1');
  expect(bar.text()).toContain('leader silent');
});

test('a lone node that does not answer is known to have no leader, but two of three may have one', () => {
  connection.remote = null;
  const silent = { ...sampleMembers(rowsWith({ ...unreachable, status: null })), leader: null };
  connection.cluster = sampleCluster([up, killed, killed]);
  expect(show(silent).text()).toContain('no leader');
  connection.cluster = sampleCluster([up, up, killed]);
  expect(show(silent).text()).toContain('leader unknown');
});

test('a link on which one has to wait is said to be slow', () => {
  expect(show(sampleMembers(rowsWith({ roundTripMs: 399 }))).text()).not.toContain('slow');
  expect(show(sampleMembers(rowsWith({ roundTripMs: 2130 }))).text()).toMatch(/slow link, rtt 2\.13 ?s/);
});

test('an alarm is named, and nothing is green', () => {
  const errors = [`memberID:${BigInt(`0x${memberIds[1]}`)} alarm:NOSPACE `];
  const bar = show(
    sampleMembers([0, 1, 2].map((index) => sampleRow(index, { status: sampleStatus(index, { errors }) }))),
  );
  expect(bar.text()).toContain('alarm NOSPACE');
  expect(bar.find('.text-ok').exists()).toBe(false);
});

test('a refused user is told as that, and nothing of the cluster is claimed', () => {
  const failure = { code: 'AUTH_FAILED', data: { endpoint: 'http://a:1', user: 'ann' } } as const;
  const bar = show({ ...sampleMembers(rowsWith({ failure })), leader: null });
  expect(bar.text()).toContain('sign-in needed');
  expect(bar.text()).not.toMatch(/up|leader|term|rev/);
});

test('when no member answers the cluster is unreachable, and nobody knows who leads', () => {
  const data = { endpoint: 'http://a:1', reason: { kind: 'refused' as const } };
  const failure = { code: 'ENDPOINT_UNREACHABLE' as const, data };
  const bar = show({ ...sampleMembers(rowsWith({ failure })), leader: null });
  expect(bar.text()).toContain('unreachable');
  expect(bar.text()).not.toMatch(/up|leader|term|rev/);
});

test('members that answer with a refusal are not called unreachable', () => {
  const failure = { code: 'TOKEN_REFUSED' as const, data: { endpoint: 'http://a:1', user: 'ann' } };
  const bar = show({ ...sampleMembers(rowsWith({ failure })), leader: null });
  expect(bar.text()).toContain('cannot connect');
});

test('before a member has answered nothing is said of how many are up, or who leads', () => {
  const silent = { status: null, failure: null, roundTripMs: null };
  const unheard = { ...sampleMembers(rowsWith(silent)), leader: null };
  for (const cluster of [null, sampleCluster()]) {
    connection.cluster = cluster;
    for (const state of [null, unheard]) {
      const bar = show(state);
      expect(bar.text()).toContain('asking');
      expect(bar.text()).not.toMatch(/up|leader/);
    }
  }
  connection.remote = null;
  connection.cluster = sampleCluster([killed, killed, killed]);
  expect(show(sampleMembers(rowsWith(unreachable))).text()).toContain('0/3 up');
});

test('different clusters behind one connection have no leader, figures or alarms in common', () => {
  const clusters = endpoints.map((endpoint) => ({ clusterId: 'c', endpoints: [endpoint] }));
  const rows = [
    sampleRow(0, { status: sampleStatus(0, { errors: ['memberID:1 alarm:NOSPACE'] }) }),
    sampleRow(1),
  ];
  const bar = show({ ...sampleMembers(), rows, leader: null, clusters });
  expect(bar.text()).toContain('different clusters');
  expect(bar.text()).not.toMatch(/up|leader|term|rev|KiB|alarm|space/i);
});

test('while the engine does not answer nothing is up or leads', () => {
  fakeTransportState.value = 'lost';
  const bar = show(sampleMembers());
  expect(bar.text()).toContain('not known');
  expect(bar.text()).not.toMatch(/3\/3|leader/);
});

test('the characters in the name of a leader that would reorder the line are written out', () => {
  connection.cluster = sampleCluster();
  const leader = { memberId: memberIds[0], name: 'n1\u202e', term: '7' };
  expect(show({ ...sampleMembers(), leader }).text()).toContain('n1\\u202e');
});

test('members without an endpoint are unknown, and the count is then not green', () => {
  const voters = ['n1', 'n2', 'n3'];
  const bar = show({ ...sampleMembers([sampleRow(0)]), list: sampleList(...voters) });
  expect(bar.find('.text-ok').exists()).toBe(false);
  expect(bar.find('.text-danger').exists()).toBe(false);
  expect(show({ ...sampleMembers([sampleRow(0)]), list: sampleList(...voters) }).text()).toMatch(
    /1\/3 up\s*2 unknown/,
  );
  expect(show({ ...sampleMembers(), list: sampleList(...voters) }).text()).not.toContain('unknown');
});

test('the endpoint of a removed member does not stand for another member', () => {
  const rows = [sampleRow(0), sampleRow(1, unreachable)];
  expect(show({ ...sampleMembers(rows), list: sampleList('n1', 'n3', 'n4') }).text()).toContain('2 unknown');
});

test.each([
  ['while we were connected', { isUnlisted: true }],
  ['before we connected', { status: null }],
] as const)('a remote member that was removed %s does not count as down', (_, row) => {
  const rows = [sampleRow(0), sampleRow(1), sampleRow(2, { ...unreachable, ...row })];
  expect(show({ ...sampleMembers(rows), list: sampleList('n1', 'n2') }).text()).toContain('2/2 up');
});

test('a member that was added to a local cluster by hand is unknown', () => {
  connection.remote = null;
  connection.cluster = sampleCluster();
  expect(show({ ...sampleMembers(), list: sampleList('n1', 'n2', '') }).text()).toContain('1 unknown');
  expect(show({ ...sampleMembers(), list: sampleList('n1', 'n2') }).text()).not.toContain('unknown');
});

test('a removed node that still answers does not count as up', () => {
  const cluster = sampleCluster();
  connection.cluster = {
    ...cluster,
    nodes: cluster.nodes.map((node) => ({ ...node, isRemoved: node.name === 'n3' })),
  };
  expect(show(sampleMembers()).text()).toContain('2/2 up');
});

test('a follower whose messages do not reach the leader is cut off, although it still names the leader', () => {
  const fault = { kind: 'link', from: 'n2', to: 'n1', bothWays: false, trouble: { kind: 'cut' } } as const;
  const cutTo = (to: string) => ({
    ...sampleCluster(),
    faults: [{ id: '1', at: '', fault: { ...fault, to } }],
  });
  connection.cluster = cutTo('n1');
  const bar = show(sampleMembers());
  expect(bar.findAll('.text-warn').map((each) => each.text())).toEqual(['3/3 up', '1 cut off']);
  connection.cluster = cutTo('n3');
  expect(show(sampleMembers()).find('.text-ok').text()).toBe('3/3 up');
});

test('a learner counts as up, and as a node without a vote', () => {
  connection.cluster = sampleCluster();
  const learner = sampleRow(2, { status: sampleStatus(2, { isLearner: true }) });
  const text = show(sampleMembers([sampleRow(0), sampleRow(1), learner])).text();
  expect(text).toMatch(/3\/3 up.*1 without a vote/s);
  expect(show(sampleMembers()).text()).not.toContain('without a vote');
});

test('a member without a leader does not speak for a majority that is not heard', () => {
  const lost = (index: number) => sampleRow(index, { status: sampleStatus(index, { leader: null }) });
  const list = sampleList('n1', 'n2', 'n3').map((member) => ({ ...member, node: null }));
  const textOf = (rows: MemberRow[]) => show({ ...sampleMembers(rows), leader: null, list }).text();
  expect(textOf([lost(2)])).toContain('no leader known');
  expect(textOf([lost(1), lost(2)])).toMatch(/no leader(?! known)/);
});

test('the only voter is not cut off when it loses its learner', () => {
  const cluster = sampleCluster([up, up], {
    faults: [{ id: '1', at: '', fault: { kind: 'cut-off', node: 'n2' } }],
  });
  connection.cluster = {
    ...cluster,
    nodes: cluster.nodes.map((node) => ({ ...node, isLearner: node.name === 'n2' })),
  };
  expect(show(sampleMembers([sampleRow(0)])).text()).toContain('1 cut off');
});
