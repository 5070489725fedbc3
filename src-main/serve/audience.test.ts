import { once } from 'node:events';
import { connect } from 'node:net';
import { os } from '@orpc/server';
import { keyProtocol, SOCKET_PROTOCOL } from '@shared/session-key';
import { expect, it, onTestFinished, vi } from 'vitest';
import { WebSocket } from 'ws';
import { until } from '../../test/support/until';
import type { ServedRouter } from '../areas';
import { implementer } from '../rpc/implementer';
import type { CallContext } from '../rpc/open-streams';
import { MAX_CONNECTIONS } from './connection-cap';
import { startServer } from './server';

const request = (id: number, name: string, json = '') =>
  JSON.stringify({ i: String(id), p: { u: `/${name}`, b: { json } } });

/** A server with its presenter, and a way to join each side. A socket that was turned away is closed. */
async function talk() {
  const seen = { link: '', calls: 0, signals: new Array<AbortSignal | undefined>() };
  const logged = vi.fn();
  const log = { info: logged, warn: logged, error: logged };
  const router = {
    app: { present: implementer(log).app.present.handler(() => undefined) },
    link: os.$context<CallContext>().handler(({ context }) => void (seen.link = context.audienceUrl ?? '')),
    count: os.handler(() => ++seen.calls),
    endless: os.handler(({ signal }) => new Promise(() => void seen.signals.push(signal))),
  } as unknown as ServedRouter;
  const server = await startServer({ router, staticFiles: new Map(), host: '127.0.0.1', port: 0, log });
  onTestFinished(() => server.dispose());
  const { host, origin } = new URL(server.url);
  const join = async (key: string) => {
    const socket = new WebSocket(`ws://${host}/rpc`, [SOCKET_PROTOCOL, keyProtocol(key)], { origin });
    socket.on('error', () => undefined);
    onTestFinished(() => socket.terminate());
    await once(socket, 'open').catch(() => undefined);
    return socket;
  };
  const [, key = ''] = /name="key" content="([^"]+)"/.exec(await (await fetch(server.url)).text()) ?? [];
  const presenter = await join(key);
  presenter.send(request(1, 'link'));
  await until('the link is known', () => seen.link !== '');
  const watch = () => join(new URL(seen.link).searchParams.get('token') ?? '');
  return { server, seen, logged, presenter, present: () => join(key), watch };
}

/** Makes a call, and returns the answer as text. */
async function ask(socket: WebSocket, name: string): Promise<string> {
  socket.send(request(2, name));
  for (;;) {
    const answer = String(await once(socket, 'message'));
    if (answer.startsWith('{"i":"2"')) return answer;
  }
}

it('a full audience and idle connections above the cap never lock out the presenter', async () => {
  const { server, presenter, present, watch } = await talk();
  const first = await watch();
  await Promise.all(Array.from({ length: MAX_CONNECTIONS - 1 }, watch));
  expect((await watch()).readyState).toBe(WebSocket.CLOSED);

  let closed = 0;
  for (let count = 0; count < MAX_CONNECTIONS + 10; count++) {
    const idle = connect(server.port, '127.0.0.1').on('error', () => undefined);
    onTestFinished(() => void idle.destroy());
    idle.once('close', () => closed++);
  }
  await until('the oldest idle connections are closed', () => closed >= 10);

  expect((await fetch(server.url)).headers.get('set-cookie')).toContain('quorate_');
  expect(await ask(presenter, 'count')).toContain('"json":1');
  expect(await ask(await present(), 'count')).toContain('"json":2');
  expect(await ask(first, 'count')).toContain('"json":3');
});

it('a large message of the audience closes its socket unread', async () => {
  const { seen, watch } = await talk();
  const socket = await watch();
  socket.send(request(1, 'count', '9'.repeat(5000)));
  await once(socket, 'close');
  expect(seen.calls).toBe(0);
});

it.each([
  ['text that is not JSON', '\x1b[2J'],
  ['bytes that are not JSON', Buffer.of(0xff, 0, 1)],
  ['null', 'null'],
  ['a call without a procedure', '{"i":"1","p":{}}'],
  ['a call with a broken form', '{"i":"1","p":{"u":"/count","h":{"content-type":"multipart/form-data"}}}'],
])('%s is logged, is not printed on the terminal, and the host goes on', async (_, message) => {
  const printed = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  onTestFinished(() => printed.mockRestore());
  const { logged, watch } = await talk();
  const socket = await watch();
  socket.send(message);
  await until('it is logged', () => logged.mock.calls.length > 0);
  expect(logged).toHaveBeenCalledWith('a message could not be handled', expect.anything());
  expect(await ask(socket, 'count')).toContain('"json":1');
  expect(printed).not.toHaveBeenCalled();
});

it('a call ends with its socket, even when it is the last message', async () => {
  const { seen, watch } = await talk();
  const socket = await watch();
  socket.send(request(1, 'endless'));
  socket.close();
  await expect.poll(() => seen.signals.map((signal) => signal?.aborted)).toEqual([true]);
});

it('the audience is refused a procedure that is not on its list', async () => {
  const { presenter, watch } = await talk();
  expect(await ask(await watch(), 'app/present')).toContain('VIEW_ONLY');
  expect(await ask(presenter, 'app/present')).not.toContain('VIEW_ONLY');
});
