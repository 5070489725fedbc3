import { connect } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import type { ServedRouter } from '../areas';
import { silentLog } from '../base/log';
import { startServer } from './server';

/** Starts a server whose procedures are never called. */
async function serve() {
  const router = {} as unknown as ServedRouter;
  const server = await startServer({
    router,
    staticFiles: new Map(),
    host: '127.0.0.1',
    port: 0,
    log: silentLog,
  });
  onTestFinished(() => server.dispose());
  return server;
}

it('a browser that another server has filled with cookies is told what to do', async () => {
  const { url } = await serve();
  const page = await fetch(url, { headers: { cookie: `a=${'b'.repeat(200_000)}` } });
  expect(page.status).toBe(431);
  expect(await page.text()).toContain('Delete the cookies');
});

it('the session is found among other cookies of the same name', async () => {
  const { url, port } = await serve();
  const [session = ''] = (await fetch(url)).headers.get('set-cookie')?.split(';') ?? [];
  const statusWith = async (cookie: string) =>
    (await fetch(new URL('/none', url), { headers: { cookie } })).status;
  expect(await statusWith(`quorate_${port}=other; ${session}; a=b`)).toBe(404);
  expect(await statusWith(`quorate_${port}=other; ${session}x`)).toBe(401);
});

it.each([
  ['no HTTP', '\x00\x01\r\n\r\n'],
  ['no Host', 'GET / HTTP/1.1\r\n\r\n'],
  ['a broken body', 'POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n'],
])('a request with %s ends only its own connection', async (_, text) => {
  const { url, port } = await serve();
  const socket = connect(port, '127.0.0.1').on('error', () => undefined);
  await new Promise((resolve) => socket.resume().end(text).once('close', resolve));
  expect((await fetch(url)).headers.get('set-cookie')).toContain('quorate_');
});
