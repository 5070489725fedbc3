import { specOf } from '@shared/contract/connection-spec';
import type { MemberRow } from '@shared/contract/members';
import { expect, it } from 'vitest';
import { Failure } from '../base/failure';
import { LiveValue } from '../base/live';
import { answeredRow } from '../members/rows.fixture';
import type { ConnectionRecord } from './stored/records';
import { type ConnectionNow, following, remoteShell, type RemoteShellOptions } from './remote-shell';

const plain: ConnectionRecord = {
  id: 'c',
  name: 'staging',
  colour: 'teal',
  endpoints: ['http://a:2379', 'http://b:2379'],
  user: null,
  tls: { ca: '/ca.pem', certificate: null, key: null, serverName: null, skipVerify: false },
  roundTripMs: 2000,
  access: 'read-write',
  namespace: '',
  route: { kind: 'direct' },
  secrets: {},
};
const etcdctl36 = { path: '/bin/etcdctl', version: '3.6.14' };
const asked = { member: null, password: null, etcdctl: etcdctl36, version: '3.6.2', rows: [] };

function shellOf(
  connection: ConnectionRecord,
  { password, ...options }: Omit<RemoteShellOptions, 'connection'> & { readonly password: string | null },
) {
  return remoteShell(specOf(connection, password), { ...options, connection });
}

it('names all endpoints, and no certificate where none is used', () => {
  expect(shellOf(plain, asked)).toEqual({
    env: { ETCDCTL_ENDPOINTS: 'http://a:2379,http://b:2379' },
    etcdctl: '/bin/etcdctl',
    timeoutMs: 15_000,
    notes: [],
    prompt: { name: 'staging', colour: 1 },
  });
});

it.each([
  ['3.4.23', '3'],
  ['3.5.30', '3'],
  ['3.6.14', undefined],
  ['3.7.1', undefined],
])('tells etcdctl %s the version of the API: %s', (version, api) => {
  const { env, etcdctl } = shellOf(plain, { ...asked, etcdctl: { path: '/bin/etcdctl', version } });
  expect(env['ETCDCTL_API']).toBe(api);
  expect(etcdctl).toBe('/bin/etcdctl');
});

it('names certificates and the user of a secure connection', () => {
  const tls = { ca: '/ca.pem', certificate: '/c.pem', key: '/c.key', serverName: null, skipVerify: true };
  const record = { ...plain, endpoints: ['https://a:2379'], user: 'al', tls };
  expect(shellOf(record, { ...asked, password: 'a:b c' }).env).toEqual({
    ETCDCTL_ENDPOINTS: 'https://a:2379',
    ETCDCTL_INSECURE_TRANSPORT: 'false',
    ETCDCTL_CACERT: '/ca.pem',
    ETCDCTL_CERT: '/c.pem',
    ETCDCTL_KEY: '/c.key',
    ETCDCTL_INSECURE_SKIP_TLS_VERIFY: 'true',
    ETCDCTL_USER: 'al',
    ETCDCTL_PASSWORD: 'a:b c',
  });
});

it.each([
  ['a fast link', 2000, [1, 399], undefined],
  ['a link to one slow member', 2000, [1, 400], 15_000],
  ['a link that nobody has answered on yet', 2000, [null], 15_000],
  ['a link that is slower than its connection says', 100, [3000], 20_000],
  ['a link that its connection calls slow', 5000, [1], 30_000],
])('gives etcdctl the time for %s', (_, roundTripMs, measured, timeoutMs) => {
  const rows = measured.map((each) => ({ ...answeredRow({}), roundTripMs: each }));
  expect(shellOf({ ...plain, roundTripMs }, { ...asked, rows }).timeoutMs).toBe(timeoutMs);
});

it('asks one member, by its endpoint or its name, and refuses one that is not there', () => {
  const row: MemberRow = {
    endpoint: 'http://b:2379',
    name: 'n2',
    status: null,
    failure: null,
    roundTripMs: null,
    at: null,
  };
  const endpoints = (member: string) =>
    shellOf(plain, { ...asked, member, rows: [row] }).env['ETCDCTL_ENDPOINTS'];
  expect(endpoints('http://a:2379')).toBe('http://a:2379');
  expect(endpoints('n2')).toBe('http://b:2379');
  expect(() => endpoints('n9')).toThrow(Failure);
});

it('notes that there is no etcdctl, or one of another minor, and nothing where it fits', () => {
  const notes = (more: Partial<typeof asked> | { etcdctl: null }) =>
    shellOf(plain, { ...asked, ...more }).notes;
  expect(notes({})).toEqual([]);
  expect(notes({ etcdctl: null })).toEqual([{ kind: 'missing', cluster: '3.6.2' }]);
  expect(notes({ version: '3.5.30' })).toEqual([
    { kind: 'otherMinor', etcdctl: '3.6.14', cluster: '3.5.30' },
  ]);
});

it('notes a server name, which etcdctl cannot be told, where the certificate is checked', () => {
  const notes = (skipVerify: boolean, endpoint: string) => {
    const tls = { ...plain.tls, serverName: 'etcd.internal', skipVerify };
    return shellOf({ ...plain, endpoints: [endpoint], tls }, asked).notes;
  };
  expect(notes(false, 'https://a:2379')).toEqual([{ kind: 'serverName', name: 'etcd.internal' }]);
  expect(notes(true, 'https://a:2379')).toEqual([]);
  expect(notes(false, 'http://a:2379')).toEqual([]);
});

it('leaves out a learner, unless the connection has no other endpoint', () => {
  const rows = [{ ...answeredRow({ isLearner: true }), endpoint: 'http://b:2379' }];
  const askedOf = (endpoints: string[]) =>
    shellOf({ ...plain, endpoints }, { ...asked, rows }).env['ETCDCTL_ENDPOINTS'];
  expect(askedOf(plain.endpoints)).toBe('http://a:2379');
  expect(askedOf(['http://b:2379'])).toBe('http://b:2379');
});

it.each([
  [null, 'https://b:2379', [{ kind: 'onlyTls' }]],
  ['http://a:2379', 'http://a:2379', []],
])('never mixes http and https, for the member %s', (member, endpoint, notes) => {
  const record = { ...plain, endpoints: ['http://a:2379', 'https://b:2379'], user: 'al' };
  expect(shellOf(record, { ...asked, member })).toMatchObject({
    env: { ETCDCTL_ENDPOINTS: endpoint },
    signsInAt: [endpoint],
    notes,
  });
});

it('leaves out an endpoint while the client does, unless the shell is for that member', () => {
  const known = { record: plain, newPassword: null, clusters: [], formerClusters: [], formerSpares: [] };
  const now = new LiveValue<ConnectionNow>({ ...known, spares: ['http://a:2379'] });
  const shell = following(shellOf(plain, asked), plain, now);
  expect([shell.env['ETCDCTL_ENDPOINTS'], shell.endpoints?.value]).toEqual([
    'http://b:2379',
    'http://b:2379',
  ]);
  const ofMember = following(shellOf(plain, { ...asked, member: 'http://a:2379' }), plain, now);
  expect(ofMember.endpoints?.value).toBe('http://a:2379');
  now.value = { ...known, spares: [] };
  expect(shell.endpoints?.value).toBe('http://a:2379,http://b:2379');
});
