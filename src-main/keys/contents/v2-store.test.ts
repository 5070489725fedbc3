import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { hasV2Keys } from './v2-store';

it.each([
  [2, true],
  [10_000, false],
])('after %d answers with status 102, the real answer is read: %s', async (interim, isRead) => {
  const server = createServer((_request, response) => {
    for (let sent = 0; sent < interim; sent++) response.writeProcessing();
    response.end('{"action":"get","node":{"dir":true,"nodes":[]}}');
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const endpoints = [`http://127.0.0.1:${(server.address() as AddressInfo).port}`];
  const { signal } = new AbortController();
  expect(await hasV2Keys({ endpoints, user: null, tls: null }, 30_000, signal)).toBe(isRead);
});
