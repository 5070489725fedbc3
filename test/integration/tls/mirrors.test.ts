import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo, Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import nodeTls from 'node:tls';
import { afterAll, afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { downloadText } from '../../../src-main/toolchain/download';
import { TestCa } from '../../support/etcd/certificates';

// Like the installer that `npm start` runs, this file loads no etcd client.

const folder = mkdtempSync(join(tmpdir(), 'quorate-mirrors-'));
afterAll(() => rmSync(folder, { recursive: true }));
const ca = await TestCa.create(folder);
const network = { environment: {}, stallMs: 10_000 };
const { signal } = new AbortController();

beforeEach(() => {
  const { createSecureContext } = nodeTls;
  vi.spyOn(nodeTls, 'createSecureContext').mockImplementation((options) =>
    createSecureContext({ ...options, ca: readFileSync(ca.file) }),
  );
});
afterEach(() => void vi.restoreAllMocks());

async function identityOf(hosts: readonly string[]) {
  const files = await ca.issue('mirror', { name: 'localhost', hosts });
  return { cert: readFileSync(files.certificate), key: readFileSync(files.key) };
}

async function urlOf(server: Server): Promise<string> {
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `https://localhost:${(server.address() as AddressInfo).port}/file`;
}

it('a mirror needs an alternative name in its certificate', async () => {
  const mirror = async (...hosts: string[]) =>
    urlOf(createServer(await identityOf(hosts), (_, out) => out.end('text')));
  expect(await downloadText(await mirror('localhost'), network, signal)).toBe('text');
  await expect(downloadText(await mirror(), network, signal)).rejects.toMatchObject({
    code: 'DOWNLOAD_FAILED',
  });
});
