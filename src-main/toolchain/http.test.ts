import { mkdtemp, rm } from 'node:fs/promises';
import type { Server } from 'node:http';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, it, onTestFinished } from 'vitest';
import { until } from '../../test/support/until';
import type { Network } from './download';
import { downloadFile, downloadText, isThere } from './download';

const servers: Server[] = [];
afterEach(async () => {
  for (const server of servers.splice(0)) {
    server.closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
  }
});

/** Starts a server and returns its address as `host:port`. */
async function serve(server: Server): Promise<string> {
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  return typeof address === 'object' ? `127.0.0.1:${address?.port ?? 0}` : '';
}

function network(environment: Network['environment'] = {}): Network {
  return { environment, stallMs: 10_000 };
}

const { signal } = new AbortController();

it('a proxy is asked for the whole address, with the name and password that its own address holds', async () => {
  const proxy = await serve(
    createServer((request, response) => {
      response.end(`${request.url} ${request.headers.host} ${request.headers['proxy-authorization']}`);
    }),
  );
  const through = network({ http_proxy: `http://me:p%40ss%@${proxy}` });
  const basic = Buffer.from('me:p@ss%').toString('base64');
  expect(await downloadText('http://releases.invalid/v1/SHA256SUMS', through, signal)).toBe(
    `http://releases.invalid/v1/SHA256SUMS releases.invalid Basic ${basic}`,
  );
});

it('a proxy is asked for a tunnel to a secure address, and its refusal is told', async () => {
  const asked: string[] = [];
  const server = createServer();
  server.on('connect', (request, socket) => {
    asked.push(request.url ?? '');
    socket.end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n');
  });
  const proxy = await serve(server);
  const url = 'https://releases.invalid/v1/SHA256SUMS';
  await expect(downloadText(url, network({ https_proxy: proxy }), signal)).rejects.toMatchObject({
    code: 'DOWNLOAD_FAILED',
    data: { url, reason: { kind: 'proxy-status', proxy, status: 407 } },
  });
  expect(asked).toEqual(['releases.invalid:443']);
});

it('a download without a length is not taken as whole when it is cancelled', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-http-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const host = await serve(createServer(({ socket }) => socket.write('HTTP/1.1 200 OK\r\n\r\nhalf')));
  const cancel = new AbortController();
  const progress = (received: number) => received > 0 && cancel.abort();
  const download = downloadFile(`http://${host}/x`, join(folder, 'x'), network(), progress, cancel.signal);
  await expect(download).rejects.toMatchObject({ code: 'CANCELLED' });
});

it('a download without a length is not taken as whole when it stalls', async () => {
  const host = await serve(createServer(({ socket }) => socket.write('HTTP/1.1 200 OK\r\n\r\nhalf')));
  await expect(
    downloadText(`http://${host}/x`, { ...network(), stallMs: 200 }, signal),
  ).rejects.toMatchObject({
    data: { reason: { kind: 'stalled' } },
  });
});

it('a download that only drips has stalled', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-http-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const dripping = createServer((_, response) => {
    const drip = setInterval(() => response.write('a'), 20);
    response.on('close', () => clearInterval(drip));
  });
  const [url, impatient] = [`http://${await serve(dripping)}/x`, { ...network(), stallMs: 200 }];
  const stalled = { data: { reason: { kind: 'stalled' } } };
  await expect(downloadText(url, impatient, signal)).rejects.toMatchObject(stalled);
  await expect(
    downloadFile(url, join(folder, 'x'), impatient, () => undefined, signal),
  ).rejects.toMatchObject(stalled);
});

it.each(['http://me:pa/ss@proxy.invalid', 'me:12#34@proxy.invalid', 'http://[proxy'])(
  'the proxy address %s is refused, and not repeated',
  async (proxy) => {
    await expect(
      downloadText('https://releases.invalid/x', network({ https_proxy: proxy }), signal),
    ).rejects.toHaveProperty('data.reason', { kind: 'proxy-address' });
  },
);

it('a mirror gets its password with a bare %, directly and through a proxy', async () => {
  const host = await serve(createServer(({ headers }, response) => response.end(headers.authorization)));
  const basic = `Basic ${Buffer.from('me:100%').toString('base64')}`;
  expect(await downloadText(`http://me:100%@${host}/x`, network(), signal)).toBe(basic);
  const through = network({ http_proxy: host });
  expect(await downloadText('http://me:100%@releases.invalid/x', through, signal)).toBe(basic);
});

it('a proxy of another kind is refused with a word about it', async () => {
  const through = network({ https_proxy: 'socks5://proxy.invalid:1080' });
  await expect(downloadText('https://releases.invalid/x', through, signal)).rejects.toMatchObject({
    data: { reason: { kind: 'proxy-scheme', scheme: 'socks5:', proxy: 'proxy.invalid:1080' } },
  });
});

it('a tunnel that leads to no TLS fails, and leaves no connection', async () => {
  const server = createServer();
  server.on('connect', (_request, socket) => {
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    socket.once('data', () => socket.end('no TLS here'));
  });
  const proxy = await serve(server);
  const through = network({ https_proxy: proxy });
  await expect(downloadText('https://releases.invalid/x', through, signal)).rejects.toMatchObject({
    code: 'DOWNLOAD_FAILED',
  });
  await until('the connection is gone', async () => (await connections(server)) === 0);
});

it('an address that is no web address fails with a word about it', async () => {
  for (const url of ['ftp://127.0.0.1/x', 'no address'])
    await expect(downloadText(url, network(), signal)).rejects.toMatchObject({
      code: 'DOWNLOAD_FAILED',
      data: { url },
    });
});

it('a text that is far too long is refused', async () => {
  const host = await serve(createServer((_request, response) => response.end(Buffer.alloc(2 ** 20 + 1))));
  await expect(downloadText(`http://${host}/SHA256SUMS`, network(), signal)).rejects.toMatchObject({
    data: { reason: { kind: 'too-long' } },
  });
});

it('what is not there is told from what fails', async () => {
  const host = await serve(
    createServer((request, response) => response.writeHead(request.url === '/there' ? 200 : 404).end('x')),
  );
  expect(await isThere(`http://${host}/there`, network(), signal)).toBe(true);
  expect(await isThere(`http://${host}/gone`, network(), signal)).toBe(false);
  expect(await downloadText(`http://${host}/gone`, network(), signal)).toBeNull();
});

it('a cancelled download is no failure of the network', async () => {
  const abort = new AbortController();
  const host = await serve(createServer(() => abort.abort()));
  await expect(downloadText(`http://${host}/x`, network(), abort.signal)).rejects.toMatchObject({
    code: 'CANCELLED',
  });
});

function connections(server: Server): Promise<number> {
  return new Promise((resolve, reject) =>
    server.getConnections((error, count) => (error ? reject(error) : resolve(count))),
  );
}

it('a server that switches to another protocol fails the download, and leaves no connection', async () => {
  let isClosed = false;
  const server = await serve(
    createServer(({ socket }) => {
      socket.once('close', () => (isClosed = true));
      socket.write('HTTP/1.1 101 Switching Protocols\r\nConnection: upgrade\r\nUpgrade: other\r\n\r\n');
    }),
  );
  await expect(downloadText(`http://${server}/x`, network(), signal)).rejects.toMatchObject({
    code: 'DOWNLOAD_FAILED',
    data: { reason: { kind: 'status', status: '101 Switching Protocols' } },
  });
  await until('the connection is closed', () => isClosed);
});

it.each([
  ['status', `500 ${'x'.repeat(15_000)}`],
  ['url', `302 Found\r\nLocation: http://example.com/${'x'.repeat(15_000)}`],
])('a very long %s is cut in the failure', async (field, head) => {
  const server = await serve(createServer(({ socket }) => socket.end(`HTTP/1.1 ${head}\r\n\r\n`)));
  await expect(downloadText(`http://${server}/x`, network(), signal)).rejects.toHaveProperty(
    `data.reason.${field}`,
    expect.stringMatching(/^.{500}…$/),
  );
});
