import type { Cluster } from '@shared/contract/local';
import type { NodeState, Trouble } from '@shared/contract/nodes';
import { flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { describe, expect, it, vi } from 'vitest';
import { effectScope } from 'vue';
import { readAgainAfterOutage } from '../../members/outage';
import {
  asksForUser,
  killed,
  sampleCluster,
  sampleMembers,
  sampleNode,
  sampleRow,
  sampleStatus,
  up,
  sampleViews,
} from '../../members/sample';
import StoppedCluster from '../../members/StoppedCluster.vue';
import { fakeEngine } from '../../rpc/fake-engine.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import { remedyFor } from '../../ui/remedy';
import UiFailure from '../../ui/UiFailure.vue';
import BelowStory from './BelowStory.vue';
import { useClusterActions } from './cluster-actions';
import LeaveCluster from './membership/LeaveCluster.vue';
import { quorumWords } from '../../members/quorum-words';
import { useNodeActions } from './node/use-node-actions';
import { provideLocalRemedies } from './remedies';
import { useClusters } from './state/clusters';

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../rpc/live', async () => (await import('../../rpc/fake-live.fixture')).liveModule);

const clusters = fakeLive(fakeEngine.local.watch);
const connections = fakeLive(fakeEngine.connections.watch);
const members = fakeLive(fakeEngine.members.watch);

const unhealthy = (trouble: Trouble): NodeState => ({
  ...up,
  kind: 'unhealthy',
  reason: { trouble, detail: '' },
  failure: null,
});

const exitedWith = (trouble: Trouble): NodeState => ({
  kind: 'exited',
  how: 'itself',
  code: 2,
  at: killed.at,
  reason: { trouble, detail: '' },
  tail: [],
});

async function becomes(states: readonly NodeState[]): Promise<Cluster> {
  const cluster = sampleCluster(states);
  clusters.send({ clusters: [cluster], unreadable: [] });
  members.send(sampleMembers([], { leader: null }, { cluster }));
  await flushPromises();
  return cluster;
}
async function shown(states: readonly NodeState[]): Promise<Cluster> {
  setActivePinia(createPinia());
  useClusters();
  await flushPromises();
  connections.send({ connections: [], secretsKept: false, problem: null });
  return becomes(states);
}
/** Why the last node cannot be replaced, and why not removed. */
function whyNotLeave(cluster: Cluster) {
  const { disabledReason } = useNodeActions();
  return sampleViews(cluster, null)
    .slice(-1)
    .flatMap((view) => [disabledReason('replaceNode', view), disabledReason('removeNode', view)]);
}

describe.each(['alarm-corrupt', 'alarm-nospace'] as const)('under %s', (trouble) => {
  const alarmed = unhealthy(trouble);

  it('a node can be replaced, removed and added', async () => {
    const cluster = await shown([alarmed, alarmed, alarmed]);
    expect(whyNotLeave(cluster)).toEqual([null, null]);
    expect(useClusterActions().disabledReason('addNode', cluster)).toBeNull();
  });

  it('what could not be read is read when the cluster has started', async () => {
    await shown([killed]);
    const [scope, read] = [effectScope(), vi.fn()];
    scope.run(() => readAgainAfterOutage(() => new Error('stopped'), read));
    await becomes([alarmed]);
    scope.stop();
    expect(read).toHaveBeenCalledOnce();
  });
});

it('without a leader the members stay as they are, and nobody is told to start a node that runs', async () => {
  const cluster = await shown([unhealthy('no-leader'), { ...up, kind: 'paused' }, killed]);
  expect(whyNotLeave(cluster)).not.toContain(null);
  const { disabledReason } = useClusterActions();
  expect(disabledReason('addNode', cluster)).toMatch(/^Start n3 first: .* has a leader$/);
  expect(disabledReason('addNode', await becomes([up, up, killed]))).toMatch(/^Start n3 or remove it/);
  expect(disabledReason('addNode', await becomes([up, up, { ...up, kind: 'paused' }]))).toMatch(
    /^n3 is not healthy/,
  );
});

it('a node that is no member any more does not keep another from being added', async () => {
  const cluster = await shown([up, killed, up]);
  const nodes = cluster.nodes.map((node) => ({ ...node, isRemoved: node.name === 'n2' }));
  expect(useClusterActions().disabledReason('addNode', { ...cluster, nodes })).toBeNull();
});

it('a cluster with hidden members and no leader can be recovered, although most of its nodes run', async () => {
  const cluster = await shown([unhealthy('no-leader'), unhealthy('no-leader'), killed]);
  const { disabledReason } = useClusterActions();
  await flushPromises();
  const hidden = [0, 1].map((index) => sampleRow(index, asksForUser));
  members.send(sampleMembers(hidden, { leader: null }, { cluster }));
  await flushPromises();
  expect(disabledReason('recover', cluster)).toBeNull();
  members.send(sampleMembers(hidden, {}, { cluster }));
  await flushPromises();
  expect(disabledReason('recover', cluster)).toMatch(/^Not needed/);
});

it('the failures that a new size survives are not promised while a member may be down', () => {
  expect(quorumWords(3, true).quorum).toMatch(/Survives 1 failure\. That assumes that all members are up/);
  expect(quorumWords(2, true).quorum).toBe('Quorum 2 of 2. Survives no failure.');
});

it.each([
  [null, true],
  ['voter', false],
] as const)('removing a node that is to join as %s changes the quorum: %s', async (joins, changes) => {
  const [cluster, node] = [await shown([up, up, up]), { ...sampleNode(2), joins }];
  const dialog = mount(LeaveCluster, {
    props: { open: true, cluster, node, about: 'removeNode', voters: 3, isShort: false, unwell: [] },
    global: { stubs: { UiDialog: { template: '<div><slot /></div>' } } },
  });
  expect(dialog.text().includes('Quorum 2 of 2')).toBe(changes);
});

it.each([
  ['removeNode', 3, true],
  ['replaceNode', 3, true],
  ['removeNode', 4, false],
] as const)(
  '%s among %i voters, of which another is down, warns of the quorum: %s',
  async (about, voters, warns) => {
    const cluster = await shown([killed, up, up]);
    const dialog = mount(LeaveCluster, {
      props: { open: true, cluster, node: sampleNode(2), about, voters, isShort: true, unwell: ['n1'] },
      global: { stubs: { UiDialog: { template: '<div><slot /></div>' } } },
    });
    expect(dialog.text().includes('n1 is not healthy, so the others would have no quorum')).toBe(warns);
    expect(dialog.text().includes('Survives')).toBe(!warns);
  },
);

it('no node can take the lead from a member that runs outside Quorate', async () => {
  const cluster = await shown([up, up, up]);
  const { disabledReason } = useNodeActions();
  await flushPromises();
  const rows = [0, 1, 2].map((index) => sampleRow(index, { status: sampleStatus(index, { leader: 'ff' }) }));
  const state = sampleMembers(rows, { leader: { memberId: 'ff', name: 'hand', term: '7' } }, { cluster });
  members.send(state);
  await flushPromises();
  const whyNot = sampleViews(cluster, state).map((view) => disabledReason('lead', view));
  expect(whyNot).toEqual(Array(3).fill('hand leads, and it runs outside Quorate'));
});

it.each(['NO_LEADER', 'LEARNER'] as const)('%s has a button for the nodes that are missing', async (code) => {
  const { nodes } = await shown([unhealthy('no-leader'), killed, killed]);
  const scope = effectScope();
  scope.run(provideLocalRemedies);
  const offered = (endpoint = nodes[0]?.clientUrl ?? '') => remedyFor({ code, data: { endpoint } })?.label;
  expect(offered()).toBe('Start stopped nodes');
  expect(offered('http://another-cluster:2379')).toBeUndefined();
  await becomes([up, { ...up, kind: 'paused' }, { ...up, kind: 'paused' }]);
  expect(offered()).toMatch(/^Resume/);
  await becomes([up, up, up]);
  expect(offered()).toBeUndefined();
  scope.stop();
});

it('says that the nodes are paused when none of them answers, and offers to resume them', async () => {
  const paused = { ...up, kind: 'paused' } as const;
  const { nodes } = await shown([paused, paused, killed]);
  const scope = effectScope();
  scope.run(provideLocalRemedies);
  const endpoint = nodes[0]?.clientUrl ?? '';
  const timedOut = { code: 'DEADLINE_EXCEEDED', data: { endpoint, afterMs: 5000 } };
  const textOf = (error: unknown) => mount(UiFailure, { props: { error } }).text();
  for (const error of [timedOut, { code: 'NO_ENDPOINT', data: { endpoints: [endpoint], because: [] } }])
    expect(textOf(error)).toMatch(/^No node answers, because n1, n2 are paused\..*Resume paused nodes/);
  expect(textOf({ ...timedOut, data: { ...timedOut.data, endpoint: 'http://e9' } })).not.toContain('Resume');
  await becomes([paused, up, up]);
  expect(textOf(timedOut)).toContain('did not answer within');
  scope.stop();
});

it.each([
  [{ code: 'NO_LEADER', data: { endpoint: 'http://e1' } }, 1],
  [{ code: 'COUNT_OUTDATED', data: {} }, 0],
])('a new leader repeats a read that failed with %j %i times', async (failure, times) => {
  await shown([up, killed, killed]);
  const [scope, read] = [effectScope(), vi.fn()];
  scope.run(() => readAgainAfterOutage(() => failure, read));
  await flushPromises();
  members.send(sampleMembers());
  await flushPromises();
  scope.stop();
  expect(read).toHaveBeenCalledTimes(times);
});

it('a read that failed for lack of a leader is repeated while the members hide their status', async ({
  onTestFinished,
}) => {
  await shown([up, up, up]);
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const [scope, read] = [effectScope(), vi.fn()];
  const data = { endpoint: 'http://e1' };
  const rows = sampleMembers().rows.map((row) => ({
    ...row,
    failure: { code: 'AUTH_REQUIRED', data } as const,
  }));
  scope.run(() => readAgainAfterOutage(() => ({ code: 'NO_LEADER', data }), read));
  await flushPromises();
  members.send(sampleMembers(rows, { leader: null }));
  await flushPromises();
  vi.advanceTimersByTime(5000);
  scope.stop();
  vi.advanceTimersByTime(5000);
  expect(read).toHaveBeenCalledOnce();
});

it('opens no dialog for a change of members while another change is under way', async () => {
  const cluster = await shown([up, up, up]);
  fakeEngine.local.recoverFrom.mockResolvedValue();
  const disabledReasons = () => [
    useClusterActions().disabledReason('restore', cluster),
    ...whyNotLeave(cluster),
  ];
  const recovering = useClusters().recoverFrom(cluster.id, 'n1');
  expect(disabledReasons()).toEqual(Array(3).fill(expect.stringMatching(/^Wait until/)));
  await recovering;
  expect(disabledReasons()).toEqual([null, null, null]);
});

it.each([
  ['data-corrupt', true],
  ['flag-unknown', false],
  ['port-taken', false],
] as const)('a recovery is suggested when every node ends with %s: %s', async (trouble, isSuggested) => {
  const exited = exitedWith(trouble);
  await shown([exited, exited, exited]);
  const below = mount(BelowStory);
  expect(below.text().includes('Restore a snapshot')).toBe(isSuggested);
  below.unmount();
});

it.each<[string, NodeState]>([
  ['gone', { ...killed, isDataGone: true }],
  ['damaged', exitedWith('data-corrupt')],
])('only a restore is suggested when the data of every node is %s', async (_how, lost) => {
  const cluster = await shown([lost, lost, lost]);
  const [below, banner] = [mount(BelowStory), mount(StoppedCluster, { props: { cluster } })];
  expect(below.findAll('button').map((each) => each.text())).toEqual(['Restore a snapshot…']);
  expect(banner.text()).toContain('missing or damaged');
  below.unmount();
  banner.unmount();
});

it.each([
  [1, false],
  [2, true],
])(
  'a stopped cluster in which %i of 3 nodes have no data is offered a recovery: %s',
  async (lost, isOffered) => {
    await shown([0, 1, 2].map((at) => ({ kind: 'stopped', ...(at < lost && { isDataGone: true }) })));
    const below = mount(BelowStory);
    expect(below.text().includes('Recover from one node')).toBe(isOffered);
    below.unmount();
  },
);

it('nodes that are known to have no data are not suggested for a start', async () => {
  const gone = { ...killed, isDataGone: true } as const;
  await shown([gone, gone, killed]);
  const below = mount(BelowStory);
  expect(below.text()).toContain('Too few voting nodes have usable data');
  expect(below.text()).not.toContain('start them again');
  below.unmount();
});

it('a question about a node that another window removes does not come back for a new node of that name', async () => {
  const { id } = await shown([up, up, up]);
  useClusters().asking = { about: 'removeNode', cluster: id, node: 'n3' };
  await becomes([up, up, killed]);
  expect(useClusters().asking).not.toBeNull();
  await becomes([up, up]);
  await becomes([up, up, up]);
  expect(useClusters().asking).toBeNull();
});

describe('nodes that run on deleted data', () => {
  const losing = unhealthy('data-gone');
  function confirm(): void {
    const { asking } = useClusters();
    if (asking?.about === 'lastCopy') asking.end();
  }

  it('are stopped only after a question', async () => {
    fakeEngine.local.stop.mockResolvedValue();
    const cluster = await shown([losing, losing, losing]);
    useClusterActions().run('stop', cluster);
    expect(fakeEngine.local.stop).not.toHaveBeenCalled();
    confirm();
    expect(fakeEngine.local.stop).toHaveBeenCalledOnce();
  });

  it.each([
    ['only after a question', [losing, losing, up], 0],
    ['at once when the others have a quorum', [losing, up, up], 1],
  ])('are killed %s', async (_, states, unasked) => {
    fakeEngine.local.killNode.mockResolvedValue();
    const [first] = sampleViews(await shown(states), null);
    if (first) useNodeActions().run('kill', first);
    expect(fakeEngine.local.killNode).toHaveBeenCalledTimes(unasked);
    confirm();
    expect(fakeEngine.local.killNode).toHaveBeenCalledOnce();
  });
});
