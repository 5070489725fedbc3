import { expect, it } from 'vitest';
import { systemTls } from '../etcd/tls/security';
import { asCurl, curlNeeds } from './key-forms';

it('a curl line comes with a warning when it has a certificate, with or without a password', () => {
  const tls = { ...systemTls, certificate: 'alice.pem', key: 'alice.key' };
  expect(curlNeeds({ user: null, tls })).toBe('certificate');
  const user = { name: 'alice', password: 'secret' };
  expect(curlNeeds({ user, tls })).toBe('certificate');
  expect(curlNeeds({ user, tls: null })).toBe('token');
  expect(curlNeeds({ user: null, tls: systemTls })).toBeNull();
});

it.each([
  ['http://10.0.0.5:2379', { path: '/tmp/end' }, 'http://10.0.0.5:2379/v3/kv/put --unix-socket /tmp/end'],
  [
    'https://etcd:2379',
    { host: '127.0.0.1', port: 5 },
    'https://etcd:2379/v3/kv/put --connect-to ::127.0.0.1:5',
  ],
  ['unix:///run/etcd.sock', null, 'http://localhost/v3/kv/put --unix-socket /run/etcd.sock'],
])('a curl line for %s never goes around its route or socket', (endpoint, end, target) => {
  const stored = {
    key: Uint8Array.of(97),
    value: Uint8Array.of(98),
    lease: null,
    createRevision: '1',
    modRevision: '1',
    version: '1',
  };
  const spec = {
    endpoints: [endpoint],
    tls: null,
    user: null,
    ...(end && { localEnds: { [endpoint]: end } }),
  };
  expect(asCurl(stored, spec)).toContain(`curl -sS ${target} -d`);
});
