import { Metadata } from '@grpc/grpc-js';
import { StreamDecoder } from '@grpc/grpc-js/build/src/stream-decoder';
import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { createSecureServer } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { status } from '../../../src-main/etcd/calls/maintenance';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { EtcdChannel } from '../../../src-main/etcd/links/channel';
import { openSecurity, systemTls } from '../../../src-main/etcd/tls/security';
import { TestCa } from '../../support/etcd/certificates';
import { type Lie, LyingServer } from '../../support/etcd/lying-server';
import { until } from '../../support/until';

const ends: (() => unknown)[] = [];
afterEach(async () => {
  vi.restoreAllMocks();
  for (const end of ends.splice(0).reverse()) await end();
});

/** Asks for the status of a server that does `first`, and then gives an empty answer. */
async function askStatus(first: Lie): Promise<void> {
  const lie: Lie = (reply, request) => {
    first(reply, request);
    reply.send(new Uint8Array());
    reply.end();
  };
  const server = await LyingServer.start([[Maintenance.method.status, lie]]);
  ends.push(() => server.stop());
  const channel = new EtcdChannel(server.endpoint, { deadlineMs: 60_000 });
  ends.push(() => channel.dispose());
  await status(channel);
}

it('a header with thousands of binary values is not decoded', async () => {
  const add = vi.spyOn(Metadata.prototype, 'add');
  await askStatus((reply) => reply.add({ 'x-bin': ','.repeat(4000) }));
  expect(add.mock.calls.filter(([name]) => name === 'x-bin').length).toBe(0);
});

it.each(['x-note', 'grpc-message'])('a header %s with control characters is not printed', async (name) => {
  const print = vi.spyOn(console, 'error').mockReturnValue();
  await askStatus((reply) => reply.add({ [name]: '\u009b2J' }));
  expect(print).not.toHaveBeenCalled();
});

it('a small piece of an answer does not keep what arrived with it in memory', async () => {
  const write = vi.spyOn(StreamDecoder.prototype, 'write');
  await askStatus(() => undefined);
  expect(write).toHaveBeenCalled();
  for (const [piece] of write.mock.calls)
    expect(piece.buffer.byteLength).toBeLessThanOrEqual(2 * piece.length);
});

it('a server that names one origin after another loses its connection', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-origins-'));
  ends.push(() => rm(folder, { recursive: true }));
  const files = new TestCa(folder).issue('server', { name: 'etcd' });
  const server = createSecureServer({
    cert: await readFile(files.certificate),
    key: await readFile(files.key),
  });
  let isClosed = false;
  server.on('session', (session) => {
    session.on('error', () => undefined).once('close', () => (isClosed = true));
    session.on('stream', (stream) => {
      stream.on('error', () => undefined).resume();
      for (let count = 0; count < 100; count++) session.origin(`https://host${count}.example`);
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  ends.push(() => server.close());
  const channel = new EtcdChannel(`https://127.0.0.1:${(server.address() as AddressInfo).port}`, {
    deadlineMs: 60_000,
    security: openSecurity({ ...systemTls, skipVerify: true }),
  });
  ends.push(() => channel.dispose());
  const asked = expect(status(channel)).rejects.toMatchObject({ code: 'ENDPOINT_UNREACHABLE' });
  await until('the connection is closed', () => isClosed);
  await asked;
});
