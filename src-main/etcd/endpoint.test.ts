import { expect, it } from 'vitest';
import { dialTarget } from './endpoint';

it.each([
  ['http://127.0.0.1:2379', { host: '127.0.0.1', port: 2379 }, '127.0.0.1:2379'],
  ['http://[::1]:12379', { host: '::1', port: 12_379 }, '[::1]:12379'],
  ['http://etcd-1.example:80/', { host: 'etcd-1.example', port: 80 }, 'etcd-1.example:80'],
  ['http://etcd-1', { host: 'etcd-1', port: 2379 }, 'etcd-1:2379'],
  ['https://etcd-1:443', { host: 'etcd-1', port: 443 }, 'etcd-1:443'],
  ['unix:///run/kine.sock:12379', { path: '/run/kine.sock:12379' }, 'localhost'],
  ['unixs:///run/etcd.sock', { path: '/run/etcd.sock' }, 'localhost'],
])('%s is dialled at %o', (endpoint, address, authority) => {
  expect(dialTarget(endpoint)).toMatchObject({ address, authority, tls: endpoint.includes('s://') });
});

it.each(['', '127.0.0.1:2379', 'http://', 'http://a b:1', 'http://h:70000', 'http://u@h:1', 'ftp://h:2379'])(
  "refuses '%s'",
  (endpoint) => {
    expect(() => dialTarget(endpoint)).toThrow('BAD_INPUT');
  },
);
