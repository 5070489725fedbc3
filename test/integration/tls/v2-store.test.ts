import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { openSecurity, systemTls } from '../../../src-main/etcd/tls/security';
import { hasV2Keys } from '../../../src-main/keys/contents/v2-store';
import { TestCa } from '../../support/etcd/certificates';

it.each([
  ['its address', '127.0.0.1', null, true],
  ['the connection’s server name', 'etcd.test', 'etcd.test', true],
  ['another name', 'other.test', null, false],
])('the check for v2 keys at a server whose certificate has %s', async (_what, host, serverName, isRead) => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-v2-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const ca = await TestCa.create(folder);
  const files = await ca.issue('server', { name: 'etcd', hosts: [host] });
  const identity = { cert: await readFile(files.certificate), key: await readFile(files.key) };
  const server = createServer(identity, (_, answer) =>
    answer.end('{"action":"get","node":{"dir":true,"nodes":[{}]}}'),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const endpoints = [`https://127.0.0.1:${(server.address() as AddressInfo).port}`];
  const tls = { ...systemTls, ca: ca.file, serverName };
  expect(
    await hasV2Keys(
      { endpoints, reach: { security: openSecurity(tls) } },
      30_000,
      new AbortController().signal,
    ),
  ).toBe(isRead);
});
