import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { systemCas } from '../../etcd/tls/certificates';
import { hasV2Keys } from './v2-store';

vi.mock('../../etcd/tls/certificates', { spy: true });

it.each([
  ['{"action":"get","node":{"dir":true,"nodes":[{"key":"/a"}]}}', true],
  ['{"action":"get","node":{"dir":true}}', false],
])('the root %s has keys: %s', async (root, hasKeys) => {
  const server = createServer((_, response) => response.end(root)).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const endpoints = [`http://127.0.0.1:${(server.address() as AddressInfo).port}`];
  const { signal } = new AbortController();
  expect(await hasV2Keys({ endpoints, user: null, tls: null }, 30_000, signal)).toBe(hasKeys);
});

it('the system’s CAs are parsed once for all endpoints', async () => {
  const endpoints = [1, 2, 3].map((port) => `https://127.0.0.1:${port}`);
  await hasV2Keys({ endpoints, user: null, tls: null }, 30_000, new AbortController().signal);
  expect(systemCas).toHaveBeenCalledOnce();
});
