import { expect, it } from 'vitest';
import { readPasted } from './pasted';

const compose = (environment: string) =>
  `services:\n  kv:\n    ports: ["1:2379"]\n    environment:\n      ${environment}\n`;
const endpoints = ['http://127.0.0.1:1'];
const root = { user: 'root', password: 'a:b' };

it.each([
  ['a list', compose('- ETCD_ROOT_PASSWORD=a:b'), { endpoints, ...root }],
  ['a map', compose('ETCD_ROOT_PASSWORD: "a:b"'), { endpoints, ...root }],
  ['a command', 'docker run -p 1:2379 -e ETCD_ROOT_PASSWORD=a:b etcd', { endpoints, ...root }],
  ['the values of a chart', 'auth:\n  rbac:\n    rootPassword: a:b\n', root],
  ['a text that names root', 'ETCD_ROOT_PASSWORD=a:b\netcdctl --user root get x', root],
  ['a text that names another user', 'ETCD_ROOT_PASSWORD=a:b\netcdctl --user ann get x', { user: 'ann' }],
  ['an empty variable', compose('- ETCD_ROOT_PASSWORD='), { endpoints }],
])('the root password in %s signs in only root', (_, text, connection) => {
  expect(readPasted(text)).toEqual({ connection, notes: [] });
});

it('a root password without a value gives the user, and a note', () => {
  expect(readPasted(compose('- ETCD_ROOT_PASSWORD=${SECRET}'))).toEqual({
    connection: { endpoints, user: 'root' },
    notes: [{ kind: 'password', names: ['${SECRET}'] }],
  });
});
