import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { plainSecurity } from '../../etcd/tls/security';
import { hasV2Keys } from './v2-store';

it.each([
  ['{"action":"get","node":{"dir":true,"nodes":[{"key":"/a"}]}}', true],
  ['{"action":"get","node":{"dir":true}}', false],
])('the root %s has keys: %s', async (root, hasKeys) => {
  const server = createServer((_, response) => response.end(root)).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const endpoints = [`http://127.0.0.1:${(server.address() as AddressInfo).port}`];
  const { signal } = new AbortController();
  expect(await hasV2Keys({ endpoints, reach: { security: plainSecurity } }, 30_000, signal)).toBe(hasKeys);
});
