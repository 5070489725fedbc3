import { expect, it } from 'vitest';
import { systemTls } from '../etcd/tls/security';
import { curlNeeds } from './key-forms';

it('a curl line comes with a warning where only a certificate signs in', () => {
  const tls = { ...systemTls, certificate: 'alice.pem', key: 'alice.key' };
  expect(curlNeeds({ user: null, tls })).toBe('certificate');
  expect(curlNeeds({ user: null, tls: systemTls })).toBeNull();
});
