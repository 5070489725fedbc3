import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createServer, type TlsOptions } from 'node:tls';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { getKey } from '../../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import { systemTls, type TlsSettings } from '../../../src-main/etcd/tls/security';
import { downloadText } from '../../../src-main/toolchain/download';
import { type CertificateFiles, TestCa } from '../../support/etcd/certificates';

const key = Uint8Array.of(47);
let folder: string;
let ca: TestCa;
let otherCa: TestCa;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorate-odd-tls-'));
  ca = await TestCa.create(join(folder, 'ca'));
  otherCa = await TestCa.create(join(folder, 'other'), 'somebody else');
});
afterAll(() => rm(folder, { recursive: true, force: true }));

function clientOf(endpoint: string, tls: Partial<TlsSettings>): EtcdClient {
  const credentials = openCredentials({ user: null, tls: { ...systemTls, ...tls } });
  const client = new EtcdClient({ endpoints: [endpoint], credentials, log: silentLog });
  onTestFinished(() => client.dispose());
  return client;
}

describe('a key usage that Node cannot print does not end the process', () => {
  const usages = [`1.2${'.1'.repeat(600)}`];
  const odd = () => ca.issue('odd-usage', { name: 'etcd', hosts: ['127.0.0.1'], usages });

  it('in the certificate of an untrusted server', async () => {
    const client = clientOf(await webServerWith(await odd()), { ca: otherCa.file });
    await expect(getKey(client, key)).rejects.toMatchObject({ code: 'CERTIFICATE_UNTRUSTED' });
  });

  it('in the user’s own certificate', async () => {
    expect(clientOf('https://127.0.0.1:1', await odd()).certificateUser).toBe('etcd');
  });
});

it('says that a server has only old versions of TLS', async () => {
  const files = await ca.issue('old', { name: 'old', hosts: ['127.0.0.1'] });
  const old = { minVersion: 'TLSv1', maxVersion: 'TLSv1.1', ciphers: 'DEFAULT:@SECLEVEL=0' } as const;
  const client = clientOf(await webServerWith(files, old), { ca: ca.file });
  await expect(getKey(client, key)).rejects.toMatchObject({ code: 'TLS_TOO_OLD' });
});

it('a download checks the certificate although NODE_TLS_REJECT_UNAUTHORIZED is 0', async () => {
  const url = await webServerWith(await ca.issue('mirror', { name: 'mirror', hosts: ['127.0.0.1'] }));
  vi.stubEnv('NODE_TLS_REJECT_UNAUTHORIZED', '0');
  onTestFinished(() => void vi.unstubAllEnvs());
  const network = { environment: {}, stallMs: 10_000 };
  await expect(downloadText(url, network, new AbortController().signal)).rejects.toMatchObject({
    data: { reason: { kind: 'untrusted' } },
  });
});

it('a certificate that is hidden inside the server’s own does not name the server', async () => {
  // It must fit into the 586 bytes of an OID that Node can print.
  const small = await TestCa.create(join(folder, 'small'), 'a');
  const hidden = await small.issue('hidden', { name: 'b', hosts: ['e'], isClientOnly: true });
  const text = await readFile(hidden.certificate);
  // This OID is encoded as a line feed and the text's own bytes.
  const usages = [['0.10', ...text].join('.')];
  const hiding = await ca.issue('hiding', { name: 'etcd', hosts: ['other.example'], usages });
  expect(new X509Certificate(await readFile(hiding.certificate)).raw.includes(text)).toBe(true);
  const endpoint = await webServerWith(hiding);
  const client = clientOf(endpoint, { ca: ca.file, serverName: 'e' });
  await expect(getKey(client, key)).rejects.toMatchObject({ code: 'CERTIFICATE_OTHER_NAME' });
});

it('a client’s certificate on a server is not blamed on the CA', async () => {
  const files = await ca.issue('client', { name: 'etcd', hosts: ['127.0.0.1'], isClientOnly: true });
  await expect(getKey(clientOf(await webServerWith(files), { ca: ca.file }), key)).rejects.toMatchObject({
    code: 'CERTIFICATE_REFUSED',
    data: { detail: expect.stringContaining('certificate purpose') as string },
  });
});

it('another CA of the same name is not trusted', async () => {
  const endpoint = await webServerWith(await ca.issue('plain', { name: 'etcd', hosts: ['127.0.0.1'] }));
  const client = clientOf(endpoint, { ca: (await TestCa.create(join(folder, 'namesake'))).file });
  await expect(getKey(client, key)).rejects.toMatchObject({ code: 'CERTIFICATE_UNTRUSTED' });
});

it.each([
  ['*.prod.example', 'NOT_ETCD'],
  ['ETCD.prod.example', 'NOT_ETCD'],
  ['etcd.prod.example.', 'CERTIFICATE_OTHER_NAME'],
  ['*.prod.example.', 'CERTIFICATE_OTHER_NAME'],
  ['etcd*.prod.example', 'CERTIFICATE_OTHER_NAME'],
  ['*tcd.prod.example', 'CERTIFICATE_OTHER_NAME'],
  ['a, DNS:etcd.prod.example, b', 'CERTIFICATE_OTHER_NAME'],
])('the alternative name %j gives %s for etcd.prod.example', async (host, code) => {
  const endpoint = await webServerWith(
    await ca.issue('named', { name: 'etcd', hosts: ['other.example', host] }),
  );
  const client = clientOf(endpoint, { ca: ca.file, serverName: 'etcd.prod.example' });
  await expect(getKey(client, key)).rejects.toMatchObject({ code });
});

describe('a common name', () => {
  const tricks = ['x + CN=etcd.example', 'x\nCN=etcd.example', 'x\\ + CN=etcd.example', ' #ü,"\\0A" '];

  it.each(tricks)('is read as it is written: %j', async (name) => {
    expect(clientOf('https://127.0.0.1:1', await ca.issue('named', { name })).certificateUser).toBe(name);
  });

  it('does not name a server that lists its addresses', async () => {
    const endpoint = await webServerWith(
      await ca.issue('named', { name: 'etcd.example', hosts: ['10.9.9.9'] }),
    );
    const client = clientOf(endpoint, { ca: ca.file, serverName: 'etcd.example' });
    await expect(getKey(client, key)).rejects.toMatchObject({ code: 'CERTIFICATE_OTHER_NAME' });
  });

  it.each(['etcd.example', 'etcd.example.', ...tricks])(
    'does not name a server without other names either: %j',
    async (name) => {
      const endpoint = await webServerWith(await ca.issue('named', { name }));
      const client = clientOf(endpoint, { ca: ca.file, serverName: 'etcd.example' });
      await expect(getKey(client, key)).rejects.toMatchObject({
        code: 'CERTIFICATE_OTHER_NAME',
        data: { names: '' },
      });
    },
  );
});

/** The endpoint of a server that refuses every request, and sends its CA's certificate after its own. */
async function webServerWith(files: CertificateFiles, options?: TlsOptions): Promise<string> {
  const cert = Buffer.concat([await readFile(files.certificate), await readFile(ca.file)]);
  const server = createServer({ cert, key: await readFile(files.key), ...options }, (socket) =>
    socket
      .on('error', () => undefined)
      .resume()
      .end('HTTP/1.1 400 Bad Request\r\n\r\n'),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
}
