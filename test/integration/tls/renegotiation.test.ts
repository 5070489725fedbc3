import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import nodeTls, { createServer, type TLSSocket } from 'node:tls';
import { afterEach, expect, it, vi } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { getKey } from '../../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../../src-main/etcd/links/client';
import { openCredentials } from '../../../src-main/etcd/links/credentials';
import { direct } from '../../../src-main/etcd/route';
import { diagnose } from '../../../src-main/etcd/tls/diagnosis';
import { openSecurity, systemTls } from '../../../src-main/etcd/tls/security';
import { hasV2Keys } from '../../../src-main/keys/contents/v2-store';
import { get } from '../../../src-main/toolchain/http';
import { TestCa } from '../../support/etcd/certificates';
import { until } from '../../support/until';

const tls = { ...systemTls, skipVerify: true };
/** An empty SETTINGS frame, with which a server of HTTP/2 begins. */
const SETTINGS = Uint8Array.of(0, 0, 0, 4, 0, 0, 0, 0, 0);

const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
});

/** Starts a server that asks for one handshake after another. `ended` has their number for each closed connection. */
async function renegotiating(
  greeting: Uint8Array,
  protocol = 'h2',
): Promise<{ endpoint: string; ended: number[]; ca: Buffer }> {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-renegotiation-'));
  ends.push(() => rm(folder, { recursive: true }));
  const issuer = new TestCa(folder);
  const files = issuer.issue('server', { name: 'etcd', hosts: ['127.0.0.1'] });
  const identity = { cert: await readFile(files.certificate), key: await readFile(files.key) };
  const ended: number[] = [];
  const serve = (socket: TLSSocket) => {
    let asked = 0;
    const ask = (error?: Error | null) => {
      if (error || socket.destroyed) return;
      asked++;
      socket.renegotiate({}, (error) => setImmediate(ask, error));
    };
    ends.push(() => socket.destroy());
    socket.on('error', () => undefined).once('close', () => ended.push(asked));
    socket.once('data', () => socket.write(greeting, () => setImmediate(ask))).resume();
  };
  const server = createServer({ ...identity, maxVersion: 'TLSv1.2', ALPNProtocols: [protocol] }, serve);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  ends.push(() => server.close());
  const endpoint = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { endpoint, ended, ca: await readFile(issuer.file) };
}

it.each([
  ['before it speaks', new Uint8Array()],
  ['after it has begun HTTP/2', SETTINGS],
])('a server that repeats the TLS handshake %s loses its connection', async (_when, greeting) => {
  const { endpoint, ended } = await renegotiating(greeting);
  const credentials = openCredentials({ user: null, tls });
  const client = new EtcdClient({ endpoints: [endpoint], credentials, log: silentLog });
  ends.push(() => client.dispose());
  getKey(client, Uint8Array.of(1)).catch(() => undefined);
  await until('the connection is closed', () => ended.length > 0);
  expect(ended[0]).toBeLessThanOrEqual(2);
});

it('a download ends when its server repeats the TLS handshake', async () => {
  const { endpoint, ended, ca } = await renegotiating(new Uint8Array(), 'http/1.1');
  const trusting = nodeTls.createSecureContext({ ca });
  const contexts = vi.spyOn(nodeTls, 'createSecureContext').mockReturnValue(trusting);
  ends.push(() => contexts.mockRestore());
  await expect(
    get(new URL(endpoint), {}, AbortSignal.timeout(30_000), () => undefined),
  ).rejects.toMatchObject({
    code: 'ECONNRESET',
  });
  await until('the connection is closed', () => ended.length > 0);
  expect(ended[0]).toBeLessThanOrEqual(2);
});

it('the check for v2 keys ends when its server repeats the TLS handshake', async () => {
  const { endpoint, ended } = await renegotiating(new Uint8Array(), 'http/1.1');
  expect(
    await hasV2Keys({ endpoints: [endpoint], user: null, tls }, 30_000, new AbortController().signal),
  ).toBe(false);
  await until('the connection is closed', () => ended.length > 0);
  expect(ended[0]).toBeLessThanOrEqual(2);
});

it('a diagnosis ends when its server repeats the TLS handshake', async () => {
  const { endpoint, ended } = await renegotiating(new Uint8Array());
  await diagnose(endpoint, openSecurity(tls).attempt(), direct);
  await until('the connection is closed', () => ended.length > 0);
  expect(ended[0]).toBeLessThanOrEqual(2);
});
