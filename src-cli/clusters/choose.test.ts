import type { RemoteConnection } from '@shared/contract/connections';
import type { Cluster } from '@shared/contract/local';
import {
  killed,
  sampleCluster,
  sampleMembers,
  sampleNode,
  up,
  withHealth,
} from '@shared/health/sample.fixture';
import { describe, expect, it } from 'vitest';
import { chooseCluster } from './choose-cluster';
import { chooseConnection } from './choose-connection';
import { chooseEtcd } from './choose-etcd';
import { chooseGroups, chooseNode } from './choose-node';
import { readFlags } from './connection-flags';
import type { ConnectionOptions } from './connection-options';

const a = sampleCluster([up], { id: 'a', name: 'a' });
const b = sampleCluster([], { id: 'b', name: 'b', nodes: [sampleNode(1)] });
const stopped = sampleCluster([], { id: 'c', name: 'c', nodes: [sampleNode(2, { kind: 'stopped' })] });
const inShellOf = ({ nodes }: Cluster) => ({
  ETCDCTL_ENDPOINTS: nodes.map(({ clientUrl }) => clientUrl).join(),
});

describe('the cluster', () => {
  it.each([
    ['the one with the name, in any case', [a, b], 'B', inShellOf(a), b],
    ['the only one that runs', [stopped, a], undefined, {}, a],
    ['the shell’s, although only another runs', [stopped, a], undefined, inShellOf(stopped), stopped],
    ['the only one', [stopped], undefined, {}, stopped],
    ['the shell’s, when several run', [a, b], undefined, inShellOf(b), b],
  ])('is %s', (_, all, name, env, meant) => {
    expect(chooseCluster(all, name, env)).toBe(meant);
  });

  it('is not guessed', () => {
    expect(() => chooseCluster([a, b, stopped], undefined, {})).toThrow('could be meant: a, b.');
    expect(() => chooseCluster([a], 'x', {})).toThrow('no local cluster “x”');
  });
});

describe('the node', () => {
  const reportOf = (cluster: Cluster) => withHealth(sampleMembers(), { cluster });
  const whole = sampleCluster();

  it('is the leader, the last follower that is not cut off, or the one with the name', () => {
    const names = ['leader', 'follower', 'n2'].map((each) => chooseNode(whole, reportOf(whole), each).name);
    expect(names).toEqual(['n1', 'n3', 'n2']);
    const cut = { ...whole, faults: [{ id: '1', at: '', fault: { kind: 'cut-off', node: 'n3' } as const }] };
    expect(chooseNode(cut, reportOf(cut), 'follower').name).toBe('n2');
    expect(() => chooseNode(whole, reportOf(whole), 'n4')).toThrow('has no node “n4”');
  });

  it('to start is one that is down, by the role that it had', () => {
    const down = sampleCluster([killed, killed, up]);
    expect(chooseNode(down, reportOf(down), 'leader', 'start').name).toBe('n1');
    expect(chooseNode(down, reportOf(down), 'follower', 'start').name).toBe('n2');
    expect(() => chooseNode(whole, reportOf(whole), 'leader', 'start')).toThrow('No node that is down');
  });

  it.each([
    [[], 'n1|n2,n3'],
    [['leader,n3'], 'n1,n3|n2'],
    [['n1', 'n2', 'n3'], 'n1|n2|n3'],
  ])('of a split %j is in the groups %s', (typed, groups) => {
    expect(chooseGroups(whole, reportOf(whole), typed).join('|')).toBe(groups);
  });

  it('of a split is in one of at least two groups', () => {
    expect(() => chooseGroups(whole, reportOf(whole), ['n1', 'leader'])).toThrow('more than one group');
    expect(() => chooseGroups(whole, reportOf(whole), ['n1,n2,n3'])).toThrow('at least two groups');
  });
});

describe('the connection', () => {
  const tls = { ca: null, certificate: null, key: null, serverName: null, skipVerify: false };
  const prod: RemoteConnection = {
    ...{ id: 'p', name: 'prod', colour: 'red', endpoints: ['http://prod:1'], tls },
    ...{ user: 'root', hasPassword: true, roundTripMs: 2000 },
    ...{ access: 'read-write', namespace: '', route: { kind: 'direct' }, savedSecrets: [] },
  };
  const route = { kind: 'system-ssh', host: 'bastion', port: null, user: '' } as const;
  const behind: RemoteConnection = {
    ...prod,
    id: 'b',
    name: 'behind',
    endpoints: ['http://in:1'],
    user: null,
    route,
  };
  const shell = { ETCDCTL_ENDPOINTS: 'http://prod:1', ETCDCTL_USER: 'root' };
  const withPassword = { ...shell, ETCDCTL_PASSWORD: 'secret' };
  const choose = (options: ConnectionOptions, env: NodeJS.ProcessEnv) =>
    chooseConnection(
      { clusters: [a, stopped], connections: [prod, behind] },
      options,
      readFlags(options, env),
      env,
    );

  it.each<[string, ConnectionOptions, NodeJS.ProcessEnv, object]>([
    ['the running cluster', {}, {}, { ref: { cluster: 'a' } }],
    ['the local cluster of the shell', {}, inShellOf(stopped), { ref: { cluster: 'c' } }],
    ['the saved one of the shell', {}, shell, { ref: { id: 'p' } }],
    ['a local cluster by name', { connection: 'a' }, withPassword, { ref: { cluster: 'a' }, password: null }],
    ['an unsaved one for a user of a local cluster', { user: 'u' }, {}, { ref: null, cluster: a, user: 'u' }],
    ['an unsaved one for another user', { connection: 'prod', user: 'u' }, {}, { ref: null, user: 'u' }],
    ['signed in to by the variables', {}, withPassword, { ref: null, password: 'secret' }],
    ['not given another’s password', { endpoints: 'x:1' }, withPassword, { user: null, password: null }],
    ['not given another user’s password', { user: 'u' }, withPassword, { user: 'u', password: null }],
    ['signed in to by name:password', { user: 'u:p:q' }, withPassword, { user: 'u', password: 'p:q' }],
    [
      'encrypted when a CA is given',
      { endpoints: 'x:1' },
      { ETCDCTL_CACERT: '/ca' },
      { endpoints: ['https://x:1'] },
    ],
    [
      'a saved one with its route',
      { connection: 'behind', user: 'u' },
      {},
      { ref: null, route, saved: behind },
    ],
    ['not a saved one that reaches the address through a route', { endpoints: 'in:1' }, {}, { ref: null }],
    ['the saved one with that route', { endpoints: 'in:1', ssh: 'bastion' }, {}, { ref: { id: 'b' } }],
    [
      'not the local cluster behind --ssh',
      { ssh: 'bastion' },
      inShellOf(a),
      { ref: null, cluster: null, route },
    ],
    ['on the SSH host without endpoints', { ssh: 'bastion' }, {}, { endpoints: ['http://127.0.0.1:2379'] }],
    [
      'an unsaved one for a namespace',
      { namespace: '/app/' },
      {},
      { ref: null, cluster: a, namespace: '/app/' },
    ],
    [
      'not a saved one without that namespace',
      { namespace: '/app/' },
      shell,
      { ref: null, namespace: '/app/' },
    ],
    [
      'behind a proxy',
      { proxy: 'socks5h://ann@[::1]:1080' },
      {},
      { route: { kind: 'socks5', host: '::1', port: 1080, user: 'ann' } },
    ],
    ['at etcdctl’s default address', { cacert: '/ca' }, {}, { endpoints: ['https://127.0.0.1:2379'] }],
  ])('is %s', (_, options, env, expected) => {
    expect(choose(options, env)).toMatchObject(expected);
  });

  it('is refused in words that repeat no password', () => {
    expect(() => choose({ endpoints: 'http://u:secret@x:1' }, {})).toThrow(
      '“http://u:•••@x:1” contains a user',
    );
    expect(() => choose({ proxy: 'http://u:secret@x:1' }, {})).toThrow(
      /^The value of --proxy is not the address of a proxy\.$/,
    );
    expect(() => choose({ ssh: '-v' }, {})).toThrow('not an SSH host');
    expect(() => choose({ cert: 'c.pem' }, {})).toThrow('go together');
    expect(() => choose({ connection: 'x' }, {})).toThrow('no connection or local cluster “x”');
  });
});

describe('the etcd', () => {
  const installs = ['3.5.9', '3.6.2', '3.6.10'].map((version) => ({
    ...{ path: `/${version}`, version, source: 'app' as const },
    ...{ etcdctl: null, etcdutl: null, problem: null, clusters: [] },
  }));
  const state = { installs, preferred: '/3.5.9', offered: ['3.6.18', '3.7.5'] };

  it.each([
    [null, { path: '/3.5.9' }],
    ['3.6', { path: '/3.6.10' }],
    ['3.6.1', { download: '3.6.1' }],
    ['3.7', { download: '3.7.5' }],
  ])('for %s is %j', (wanted, chosen) => {
    expect(chooseEtcd(state, wanted)).toEqual(chosen);
  });

  it('is the first offer when none is installed, and a minor version without an offer is refused', () => {
    expect(chooseEtcd({ ...state, installs: [], preferred: null }, null)).toEqual({ download: '3.6.18' });
    expect(() => chooseEtcd(state, '3.4')).toThrow('No etcd 3.4 is installed');
  });
});
