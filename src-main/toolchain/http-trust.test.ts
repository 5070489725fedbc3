import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { TestCa } from '../../test/support/etcd/certificates';
import { downloadText } from './download';

/** The certificate store of macOS or Windows. */
const store = vi.hoisted((): string[] => []);
vi.mock('node:tls', async (original) => ({ ...(await original<object>()), getCACertificates: () => store }));

async function downloadFromServerOf(ca: TestCa): Promise<string | null> {
  const { certificate, key } = await ca.issue('mirror', { name: 'mirror', hosts: ['127.0.0.1'] });
  const files = { cert: readFileSync(certificate), key: readFileSync(key) };
  const server = createServer(files, (_, response) => response.end('sums')).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const address = server.address();
  const url = `https://127.0.0.1:${typeof address === 'object' ? (address?.port ?? 0) : 0}/SHA256SUMS`;
  return downloadText(url, { environment: {}, stallMs: 10_000 }, new AbortController().signal);
}

it('a download trusts the CAs of the system and of NODE_EXTRA_CA_CERTS, and no other private one', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-trust-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const caOf = (name: string) => TestCa.create(join(folder, name), name);
  const [company, extra] = [await caOf('company'), await caOf('extra')];
  store.push(readFileSync(company.file, 'utf8'));
  vi.stubEnv('NODE_EXTRA_CA_CERTS', extra.file);
  onTestFinished(() => void vi.unstubAllEnvs());

  expect(await downloadFromServerOf(company)).toBe('sums');
  expect(await downloadFromServerOf(extra)).toBe('sums');
  await expect(downloadFromServerOf(await caOf('stranger'))).rejects.toMatchObject({
    data: { reason: { kind: 'untrusted' } },
  });
});
