import type { Cluster, ClustersState } from '@shared/contract/local';
import { describe, expect, it } from 'vitest';
import { LiveValue } from '../base/live';
import type { User } from './security/user-file';
import { localShell, localShells } from './shell';

function cluster(version: string): Cluster {
  const nodes = ['n1', 'n2'].map((name, index) => ({
    name,
    clientPort: 2379 + index,
    peerPort: 0,
    clientUrl: `http://127.0.0.1:${2379 + index}`,
    folder: `/data/${name}`,
    logFile: '',
    state: { kind: 'stopped' as const },
    busy: false,
  }));
  return { id: 'demo', name: 'demo', version, nodes } as Partial<Cluster> as Cluster;
}

describe('the shell for a cluster of ours', () => {
  it('asks all of its endpoints, or one member alone, and says its name in the prompt', () => {
    expect(localShell(cluster('3.6.14'), null, '/bin/etcdctl')).toEqual({
      env: { ETCDCTL_ENDPOINTS: 'http://127.0.0.1:2379,http://127.0.0.1:2380' },
      etcdctl: '/bin/etcdctl',
      notes: [],
      prompt: { name: 'demo', colour: 6 },
    });
    expect(localShell(cluster('3.6.14'), 'n2', null)).toMatchObject({
      env: { ETCDCTL_ENDPOINTS: 'http://127.0.0.1:2380' },
      prompt: { name: 'demo/n2' },
    });
  });

  it.each([
    ['3.4.45', '3'],
    ['3.5.33', '3'],
    ['3.6.0', undefined],
    ['4.0.0', undefined],
  ])('of etcd %s names the API as %s', (version, api) => {
    expect(localShell(cluster(version), null, null).env['ETCDCTL_API']).toBe(api);
  });

  it('leaves out a node whose port another program has, and says so, as long as there are others', () => {
    const [n1, n2] = cluster('3.6.14').nodes;
    const failure = { code: 'NODE_PORT_TAKEN', data: { node: 'n1', port: 2379, by: null, pid: 7 } };
    const taken = { ...n1, state: { kind: 'failed', at: '', failure } };
    const some = { ...cluster('3.6.14'), nodes: [taken, n2] } as Cluster;
    expect(localShell(some, null, '/bin/etcdctl')).toMatchObject({
      env: { ETCDCTL_ENDPOINTS: 'http://127.0.0.1:2380' },
      notes: [{ kind: 'portTaken', nodes: ['n1'] }],
    });
    expect(localShell(some, 'n1', '/bin/etcdctl')).toMatchObject({
      env: { ETCDCTL_ENDPOINTS: 'http://127.0.0.1:2379' },
      notes: [],
    });
  });

  it.each([
    [null, 'http://127.0.0.1:2379'],
    ['n2', 'http://127.0.0.1:2380'],
  ])('asks a learner only in its own shell: %s asks %s', async (member, asked) => {
    const demo = cluster('3.6.14');
    const state = { kind: 'up', pid: 1, since: '' } as const;
    const nodes = demo.nodes.map((node) => ({ ...node, state, isLearner: node.name === 'n2' }));
    const clusters = new LiveValue<ClustersState>({ clusters: [{ ...demo, nodes }], unreadable: [] });
    const shells = localShells(clusters, { resolve: () => Promise.resolve({ etcdctl: null }) });
    const { env, endpoints } = await shells({ kind: 'local', cluster: 'demo' }, member);
    expect([env['ETCDCTL_ENDPOINTS'], endpoints?.value]).toEqual([asked, asked]);
  });

  it('has a note when its cluster changes to a different etcd', async () => {
    const withEtcd = (version: string) => ({
      clusters: [{ ...cluster(version), etcdPath: `/${version}/etcd` }],
      unreadable: [],
    });
    const state = new LiveValue<ClustersState>(withEtcd('3.5.33'));
    const shells = localShells(state, { resolve: () => Promise.resolve({ etcdctl: '/3.5.33/etcdctl' }) });
    const { liveNotes } = await shells({ kind: 'local', cluster: 'demo' }, null);
    state.value = withEtcd('3.6.14');
    expect(liveNotes?.value).toEqual([{ kind: 'etcdChanged', cluster: '3.6.14' }]);
    state.value = withEtcd('3.5.33');
    expect(liveNotes?.value).toEqual([]);
  });

  it('has a note when its cluster is renamed', async () => {
    const state = new LiveValue<ClustersState>({ clusters: [cluster('3.6.14')], unreadable: [] });
    const shells = localShells(state, { resolve: () => Promise.resolve({ etcdctl: null }) });
    const { liveNotes } = await shells({ kind: 'local', cluster: 'demo' }, null);
    state.value = { clusters: [{ ...cluster('3.6.14'), name: 'keep' }], unreadable: [] };
    expect(liveNotes?.value).toEqual([{ kind: 'renamed', name: 'keep' }]);
  });

  it('is none for a member that is not there', () => {
    expect(() => localShell(cluster('3.6.14'), 'n9', null)).toThrow(
      expect.objectContaining({ code: 'NOT_FOUND' }),
    );
  });

  it('asks the nodes that run as they change, or else nobody', async () => {
    const failure = { code: 'NODE_PORT_TAKEN', data: { node: 'n1', port: 2379, by: null, pid: 7 } };
    const up = { kind: 'up', pid: 1, since: '' };
    const paused = { kind: 'paused', pid: 2, since: '' };
    const crashed = { kind: 'crashed', signal: 'SIGKILL', byUs: true, at: '' };
    const taken = { kind: 'failed', at: '', failure };
    const [n1, n2] = ['http://127.0.0.1:2379', 'http://127.0.0.1:2380'];
    const withStates = (...states: readonly object[]) => {
      const { nodes, ...rest } = cluster('3.6.14');
      const changed = nodes.map((node, index) => ({ ...node, state: states[index] }));
      return { clusters: [{ ...rest, nodes: changed } as Cluster], unreadable: [] };
    };
    const state = new LiveValue<ClustersState>(withStates(up, paused));
    const shells = localShells(state, { resolve: () => Promise.resolve({ etcdctl: null }) });
    const shell = await shells({ kind: 'local', cluster: 'demo' }, null);
    const one = await shells({ kind: 'local', cluster: 'demo' }, 'n1');
    const asked = (...states: readonly object[]) => {
      state.value = withStates(...states);
      return [shell.endpoints?.value, one.endpoints?.value];
    };
    expect(asked(up, paused)).toEqual([`${n1},${n2}`, n1]);
    const nobody = 'unix:///no-node-runs';
    expect(asked(crashed, up)).toEqual([n2, nobody]);
    expect(asked(taken, up)).toEqual([n2, nobody]);
    expect(asked(crashed, crashed)).toEqual([nobody, nobody]);
    const { clusters } = withStates(up, up);
    const withoutN1 = clusters.map((each) => ({ ...each, nodes: each.nodes.slice(1) }));
    state.value = { clusters: withoutN1, unreadable: [] };
    expect([shell.endpoints?.value, one.endpoints?.value]).toEqual([n2, nobody]);
    state.value = { clusters: [], unreadable: [] };
    expect(shell.endpoints?.value).toBe(nobody);
  });
});

it('a shell keeps the user that it began with, and says so after a sign-in', async () => {
  const own = cluster('3.6.14');
  const state = new LiveValue({ clusters: [own], unreadable: [] });
  const user = new LiveValue<User | null>({ name: 'root', password: 'first' });
  const shells = localShells(state, { resolve: () => Promise.resolve({ etcdctl: null }) }, () => user);
  const { env, liveNotes, signsInAt } = await shells({ kind: 'local', cluster: own.id }, null);
  expect(env).toMatchObject({ ETCDCTL_USER: 'root', ETCDCTL_PASSWORD: 'first' });
  expect(signsInAt).toEqual(own.nodes.map(({ clientUrl }) => clientUrl));
  expect(liveNotes?.value).toEqual([]);
  user.value = { name: 'root', password: 'second' };
  expect(liveNotes?.value).toMatchObject([{ kind: 'outdated' }]);
});
