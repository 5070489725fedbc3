import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo, Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import nodeTls from 'node:tls';
import { afterAll, afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { downloadFile, downloadText } from '../../../src-main/toolchain/download';
import { TestCa } from '../../support/etcd/certificates';

// Like the installer that `npm start` runs, this file loads no etcd client.

const folder = mkdtempSync(join(tmpdir(), 'quorate-mirrors-'));
afterAll(() => rmSync(folder, { recursive: true }));
const ca = new TestCa(folder);
const network = { environment: {}, stallMs: 10_000 };
const { signal } = new AbortController();

beforeEach(() => {
  const { createSecureContext } = nodeTls;
  vi.spyOn(nodeTls, 'createSecureContext').mockImplementation((options) =>
    createSecureContext({ ...options, ca: readFileSync(ca.file) }),
  );
});
afterEach(() => void vi.restoreAllMocks());

function identityOf(hosts: readonly string[]) {
  const files = ca.issue('mirror', { name: 'localhost', hosts });
  return { cert: readFileSync(files.certificate), key: readFileSync(files.key) };
}

async function urlOf(server: Server): Promise<string> {
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `https://localhost:${(server.address() as AddressInfo).port}/file`;
}

it('a mirror needs an alternative name in its certificate', async () => {
  const mirror = (...hosts: string[]) => urlOf(createServer(identityOf(hosts), (_, out) => out.end('text')));
  expect(await downloadText(await mirror('localhost'), network, signal)).toBe('text');
  await expect(downloadText(await mirror(), network, signal)).rejects.toMatchObject({
    code: 'DOWNLOAD_FAILED',
  });
});

it('a download ends when a long body is followed by megabytes of padding', async () => {
  const body = 'x'.repeat(2 ** 25);
  const padded = `1;${'x'.repeat(8000)}\r\nx\r\n`.repeat(2000);
  const server = createServer(identityOf(['localhost']), ({ socket }) => {
    const chunks = `${body.length.toString(16)}\r\n${body}\r\n${padded}0\r\n\r\n`;
    socket.end(`HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n${chunks}`);
  });
  await expect(
    downloadFile(await urlOf(server), join(folder, 'file'), network, () => undefined, signal),
  ).rejects.toMatchObject({ data: { reason: { kind: 'too-long' } } });
});
