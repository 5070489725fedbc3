import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { systemCas } from '../../etcd/tls/certificates';
import { hasV2Keys } from './v2-store';

vi.mock('../../etcd/tls/certificates', { spy: true });

const INTERIM = 'HTTP/1.1 102 Processing\r\n\r\n';

it.each([
  [2, INTERIM, true],
  [10_000, INTERIM, false],
  [2_000_000, '\r\n', false],
])('after %d times %j, the real answer is read: %s', async (times, filler, isRead) => {
  const server = createServer(({ socket }, response) => {
    socket.write(filler.repeat(times));
    response.end('{"action":"get","node":{"dir":true,"nodes":[]}}');
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const endpoints = [`http://127.0.0.1:${(server.address() as AddressInfo).port}`];
  const { signal } = new AbortController();
  expect(await hasV2Keys({ endpoints, user: null, tls: null }, 30_000, signal)).toBe(isRead);
});

it('the system’s CAs are parsed once for all endpoints', async () => {
  const endpoints = [1, 2, 3].map((port) => `https://127.0.0.1:${port}`);
  await hasV2Keys({ endpoints, user: null, tls: null }, 30_000, new AbortController().signal);
  expect(systemCas).toHaveBeenCalledOnce();
});
