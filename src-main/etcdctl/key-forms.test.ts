import { expect, it } from 'vitest';
import { systemTls } from '../etcd/tls/security';
import { curlNeeds } from './key-forms';

it('a curl line comes with a warning when it has a certificate, with or without a password', () => {
  const tls = { ...systemTls, certificate: 'alice.pem', key: 'alice.key' };
  expect(curlNeeds({ user: null, tls })).toBe('certificate');
  const user = { name: 'alice', password: 'secret' };
  expect(curlNeeds({ user, tls })).toBe('certificate');
  expect(curlNeeds({ user, tls: null })).toBe('token');
  expect(curlNeeds({ user: null, tls: systemTls })).toBeNull();
});
