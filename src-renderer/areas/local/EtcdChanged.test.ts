import type { Cluster } from '@shared/contract/local';
import type { NodeState } from '@shared/contract/nodes';
import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { useRemotes } from '../../connection/remotes';
import type { StorePart } from '../../connection/store-part.fixture';
import { killed, sampleCluster, sampleMembers, sampleRow, sampleStatus, up } from '../../members/sample';
import { fakeEngine } from '../../rpc/fake-engine.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import EtcdChanged from './EtcdChanged.vue';

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../rpc/live', async () => (await import('../../rpc/fake-live.fixture')).liveModule);
vi.mock('../../connection/remotes', () => ({ useRemotes: () => remotes }));

const remotes: StorePart<typeof useRemotes, 'connections' | 'snapshots' | 'told'> = {
  connections: [],
  snapshots: [],
  told: true,
};
const calls = fakeEngine.local;
const { state } = fakeLive(calls.watch);
const members = fakeLive(fakeEngine.members.watch);
enableAutoUnmount(afterEach);
beforeEach(() => {
  setActivePinia(createPinia());
  calls.setEtcd.mockReset();
});

const stopped: NodeState = { kind: 'stopped' };
const exited: Extract<NodeState, { kind: 'exited' }> = {
  kind: 'exited',
  how: 'itself',
  code: 2,
  at: '2026-11-28T01:00:00.000Z',
  reason: null,
  tail: [],
};
const etcdBefore = { version: '3.5.30', path: '/opt/etcd-3.5/etcd' };

function show(states: readonly NodeState[], part: Partial<Cluster> = { etcdBefore, version: '3.6.16' }) {
  state.value = { clusters: [sampleCluster(states, part)], unreadable: [] };
  return mount(EtcdChanged);
}

describe('a cluster whose etcd was changed', () => {
  it('says nothing while it runs, or when there is no way back', () => {
    expect(show([up]).text()).toBe('');
    expect(show([stopped], { etcdBefore: null }).text()).toBe('');
  });

  it('says that the change is not finished, or that it failed', () => {
    expect(show([stopped, killed]).text()).toContain(
      'Start all nodes of demo to finish the change to etcd 3.6.16',
    );
    expect(show([exited]).text()).toContain('demo does not run with etcd 3.6.16');
  });

  it('names a downgrade only if it holds up the change', () => {
    const status = sampleStatus(0, { version: '3.6.16', downgrade: { enabled: true, target: '3.5.0' } });
    members.state.value = sampleMembers([sampleRow(0, { status })]);
    expect(show([stopped]).text()).toContain('downgrade cancel');
    expect(show([stopped], { etcdBefore, version: '3.5.30' }).text()).not.toContain('downgrade cancel');
  });

  it('names members outside Quorate, which hold up the change', () => {
    const learner = { memberId: 'ff', name: '', isLearner: true };
    for (const node of [null, 'n2']) {
      members.state.value = { ...sampleMembers(), list: [{ ...learner, node }] };
      expect(show([stopped]).text().includes('etcdctl member remove')).toBe(node === null);
    }
  });

  it('does not blame the new etcd for a node that ended before the change', () => {
    const changed = (etcdChangedAt: string) => show([exited], { etcdBefore, etcdChangedAt }).text();
    expect(changed('2026-11-28T01:00:01.000Z')).toContain('to finish the change');
    expect(changed('2026-11-28T00:59:59.000Z')).toContain('does not run');
  });

  it('does not blame it for a kill from outside, but for a fault of the program', () => {
    const after = (signal: string) => show([stopped, { ...killed, byUs: false, signal }]).text();
    expect(after('SIGKILL')).toContain('to finish the change');
    expect(after('SIGILL')).toContain('does not run');
  });

  it('does not blame it for missing data or a taken port', () => {
    const gone = show([stopped, stopped, { ...exited, isDataGone: true }]);
    expect(gone.text()).toContain('choose “Replace…” on n3 to finish the change');
    const taken = show([stopped, stopped, { ...exited, reason: { trouble: 'port-taken', detail: '' } }]);
    expect(taken.text()).toContain('Start all nodes');
  });

  it('goes back with one button, and says why when that is refused', async () => {
    calls.setEtcd.mockRejectedValueOnce({
      code: 'NOT_FOUND',
      data: { what: 'etcd', name: etcdBefore.path },
    });
    calls.setEtcd.mockResolvedValueOnce();
    const wrapper = show([exited]);
    const button = wrapper.get('button');
    expect(button.text()).toBe('Back to etcd 3.5.30');
    await button.trigger('click');
    await flushPromises();
    expect(wrapper.text()).toContain('The etcd “/opt/etcd-3.5/etcd” no longer exists');
    await wrapper.get('button').trigger('click');
    await flushPromises();
    expect(calls.setEtcd).toHaveBeenLastCalledWith({
      cluster: 'c1',
      etcdPath: etcdBefore.path,
      version: etcdBefore.version,
    });
  });
});
