import type { DrillAction } from '@shared/contract/drill-script';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Failure } from '../../../src-main/base/failure';
import type { EtcdClient } from '../../../src-main/etcd/client/client';
import { orCancelled } from '../../../src-main/etcd/signals';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { Timeline } from '../../../src-main/timeline/timeline';
import { perform } from '../../../src-main/drills/actions';
import { DrillCluster } from '../../../src-main/drills/drill-cluster';

/** A healthy cluster in which the minute that a drill waits passes at once. */
async function healthy() {
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 20_000));
  onTestFinished(() => clock.mockRestore());
  const nodes = ['n1', 'n2', 'n3'].map((name, pid) => ({ name, state: { kind: 'up', pid }, joins: null }));
  const members = { leader: { name: 'n1', term: '2' }, rows: [] };
  const clusters = {
    state: { value: { clusters: [{ id: 'c', nodes, faults: [] }] } },
    observer: () => ({ state: { value: members } }),
    killNode: () => Promise.resolve(),
    onData: () => Promise.resolve(),
    pauseNode: () => Promise.resolve(),
    startNode: () => Promise.resolve(),
  } as unknown as LocalClusters;
  const client = { callAt: () => Promise.resolve(), call: () => Promise.resolve() } as unknown as EtcdClient;
  const subject = new DrillCluster('c', clusters, client, new Timeline(), new AbortController().signal);
  await subject.expect('healthy');
  return { subject, nodes, members, act: (action: DrillAction) => perform(action, subject).next() };
}

it('the first leader is no new leader', async () => {
  const { subject } = await healthy();
  expect(await subject.expect('new-leader')).toBe(false);
});

it.each<DrillAction>([{ read: 'all' }, { start: 'same' }])(
  'a leader is still new after %j',
  async (action) => {
    const { subject, members, act } = await healthy();
    await act({ kill: 'leader' });
    members.leader = { name: 'n2', term: '3' };
    await act(action);
    expect(await subject.expect('new-leader')).toBe(true);
    await act({ kill: 'follower' });
    expect(await subject.expect('new-leader')).toBe(false);
  },
);

it('a snapshot meets one expectation, not those of all later rounds', async () => {
  const { subject, act } = await healthy();
  await act({ start: 'n3' });
  subject.timeline.add({ at: 1, node: 'n3', what: { kind: 'restores-snapshot' }, line: null });
  expect([await subject.expect('snapshot'), await subject.expect('snapshot')]).toEqual([true, false]);
});

it.each([
  [1, true],
  [2, false],
])('with %d of 3 nodes paused, a read that fails once is tried again: %s', async (paused, linearizable) => {
  const { subject, nodes, act } = await healthy();
  for (const { state } of nodes.slice(-paused)) state.kind = 'paused';
  vi.spyOn(subject.client, 'callAt').mockRejectedValueOnce(new Failure('NO_LEADER', { endpoint: '' }));
  expect((await act({ read: 'n1' })).value).toMatchObject({ linearizable, serializable: true });
});

it.each<DrillAction>([{ pause: 'all' }, { 'fail-disk': 'all' }])(
  '%j leaves out a node that is down',
  async (action) => {
    const { nodes, act } = await healthy();
    Object.assign(nodes[1] ?? {}, { state: { kind: 'stopped' } });
    expect((await act(action)).value).toHaveProperty('nodes', expect.not.arrayContaining(['n2']));
  },
);

it.each([0, 1, 2])('a node that is to join starts after the others, also from place %i', async (place) => {
  const { nodes, act } = await healthy();
  for (const [at, node] of nodes.entries())
    Object.assign(node, { state: { kind: 'stopped' }, joins: at === place ? 'voter' : null });
  expect((await act({ start: 'all' })).value).toHaveProperty('nodes.2', `n${place + 1}`);
});

it.each<DrillAction>([{ write: 1 }, { database: 'fill' }])(
  '%j gives up when no leader comes',
  async (action) => {
    const { subject, act } = await healthy();
    const minute = vi.spyOn(AbortSignal, 'timeout').mockReturnValue(AbortSignal.abort());
    onTestFinished(() => minute.mockRestore());
    vi.spyOn(subject.client, 'call').mockImplementation((_method, _request, options) =>
      orCancelled(new Promise(() => undefined), options?.unsent, 'Put'),
    );
    await expect(act(action)).rejects.toMatchObject({ code: 'DRILL_NO_TARGET', data: { target: 'leader' } });
  },
);

it('a database that nobody reaches counts as neither filled nor defragmented', async () => {
  const { subject, nodes, act } = await healthy();
  vi.spyOn(subject.client, 'call').mockRejectedValue(new Failure('WRITE_DROPPED', {}));
  await expect(act({ database: 'fill' })).rejects.toMatchObject({ code: 'WRITE_DROPPED' });
  for (const { state } of nodes) state.kind = 'paused';
  await expect(act({ database: 'defragment' })).rejects.toMatchObject({ code: 'DRILL_NO_TARGET' });
});

it('the clean-up ends a node that still runs on a failing disk', async () => {
  const { subject, act } = await healthy();
  const kill = vi.spyOn(subject.clusters, 'killNode');
  await act({ 'fail-disk': 'n2' });
  await subject.endFailingDisks();
  expect(kill).toHaveBeenCalledExactlyOnceWith('c', 'n2');
});

it.each([
  new Failure('OUTCOME_UNKNOWN', { endpoint: '', action: 'Put', because: [] }),
  new Failure('NO_LEADER', { endpoint: '' }),
])('a write that fails with $code is repeated, five times at most', async (failure) => {
  const { subject, act } = await healthy();
  const call = vi.spyOn(subject.client, 'call').mockRejectedValue(failure);
  await expect(act({ write: 1 })).rejects.toBe(failure);
  expect(call).toHaveBeenCalledTimes(5);
});

it('an alarm that returns during the clean-up ends the wait', async () => {
  const { subject, nodes } = await healthy();
  for (const { state } of nodes) state.kind = 'unhealthy';
  vi.spyOn(subject, 'alarms', 'get')
    .mockReturnValueOnce([])
    .mockReturnValue([{ kind: 'nospace', memberId: '1' }]);
  expect(await subject.recovers()).toBe(true);
});
