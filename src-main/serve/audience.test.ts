import { once } from 'node:events';
import { os } from '@orpc/server';
import { keyProtocol, SOCKET_PROTOCOL } from '@shared/session-key';
import { expect, it, onTestFinished, vi } from 'vitest';
import { WebSocket } from 'ws';
import { until } from '../../test/support/until';
import type { ServedRouter } from '../areas';
import { implementer } from '../rpc/implementer';
import type { CallContext } from '../rpc/open-streams';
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
    link: os.$context<CallContext>().handler(({ context }) => void (seen.link = context.audienceLink ?? '')),
    large: os.handler(() => String(seen.calls++).padEnd(2 ** 18)),
    endless: os.handler(({ signal }) => new Promise(() => void seen.signals.push(signal))),
  } as unknown as ServedRouter;
  const server = await startServer({ router, site: new Map(), host: '127.0.0.1', port: 0, log });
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
  return { seen, logged, presenter, present: () => join(key), watch };
}

it('an audience of any size keeps no presenter out', async () => {
  const { presenter, present, watch } = await talk();
  for (let count = 0; count < 520; count++) await watch();
  const sockets = [presenter, await present(), await present()];
  expect(sockets.map(({ readyState }) => readyState)).toEqual(Array(3).fill(WebSocket.OPEN));
});

it('a large request of the audience is not read', async () => {
  const { seen, watch } = await talk();
  const socket = await watch();
  socket.send(request(1, 'large', '9'.repeat(2 ** 20)));
  await Promise.race([once(socket, 'close'), once(socket, 'message')]);
  expect(seen.calls).toBe(0);
});

it.each([
  ['a regular expression', '{"i":"1","p":{"u":"/app/hello","b":{"json":"/a/","meta":[[5]]}}}'],
  ['an event, which would wait in memory for a reader', '{"i":"1","t":3,"p":{"e":"message","d":[{},{}]}}'],
  ['what is not JSON, which would be printed on the terminal', '\x1b[2J'],
  [
    'many strings of digits, which can collide in V8',
    JSON.stringify({ i: '1', p: { u: '/large', b: { json: Array.from({ length: 9 }, (_, n) => `${n}`) } } }),
  ],
  ['a request without a procedure', '{"i":"1","p":{}}'],
  ['a request with headers', '{"i":"1","p":{"u":"/large","h":{"content-type":"multipart/form-data"}}}'],
])('somebody in the audience is dropped for %s', async (_, message) => {
  const printed = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  onTestFinished(() => printed.mockRestore());
  const socket = await (await talk()).watch();
  socket.send(message);
  socket.send(request(2, 'large'));
  await Promise.race([once(socket, 'close'), once(socket, 'message')]);
  expect(socket.readyState).toBe(WebSocket.CLOSED);
  expect(printed).not.toHaveBeenCalled();
});

it('somebody in the audience is dropped for a call with the ID of an earlier one, which could outlive its socket', async () => {
  const socket = await (await talk()).watch();
  for (const message of [request(1, 'endless'), '{"i":"1","t":4}', request(1, 'large')]) socket.send(message);
  await Promise.race([once(socket, 'close'), once(socket, 'message')]);
  expect(socket.readyState).toBe(WebSocket.CLOSED);
});

it('answers do not pile up for somebody in the audience who reads none', async () => {
  const { seen, watch } = await talk();
  const socket = await watch();
  socket.pause();
  let id = 0;
  await until('it is dropped, or 100 MiB wait', () => {
    for (let count = 0; count < 10; count++) socket.send(request(id++, 'large'));
    return socket.readyState !== WebSocket.OPEN || seen.calls >= 400;
  });
  expect(seen.calls).toBeLessThan(400);
});

it('the messages of the audience are decoded one a turn, however many sockets send them', async () => {
  const { seen, watch } = await talk();
  const sockets = await Promise.all(Array.from({ length: 20 }, watch));
  const callsInTurn: number[] = [];
  const count = () => {
    callsInTurn.push(seen.calls);
    seen.calls = 0;
    turn = setImmediate(count);
  };
  let turn = setImmediate(count);
  onTestFinished(() => clearImmediate(turn));
  for (const socket of sockets) socket.send(request(1, 'large'));
  await Promise.all(sockets.map((socket) => once(socket, 'message')));
  expect(Math.max(...callsInTurn)).toBe(1);
});

it('messages of the audience do not pile up while they wait for their turn', async () => {
  const { watch } = await talk();
  const sockets = await Promise.all(Array.from({ length: 5 }, watch));
  for (const socket of sockets) for (let count = 0; count < 500; count++) socket.send('{"i":"1","t":4}');
  await until('one is dropped', () => sockets.some(({ readyState }) => readyState === WebSocket.CLOSED));
});

it('a call ends with its socket, also when it is the last that was read', async () => {
  const { seen, presenter, watch } = await talk();
  const socket = await watch();
  for (const message of [request(1, 'endless'), 'no call', request(2, 'endless')]) socket.send(message);
  await once(socket, 'close');
  for (let id = 2; id < 10; id++) {
    presenter.send(request(id, 'link'));
    await once(presenter, 'message');
  }
  expect(new Set(seen.signals.map((signal) => signal?.aborted))).toEqual(new Set([true]));
});

it('the audience cannot fill the log with calls that are refused, or with sockets that fail', async () => {
  const { logged, watch } = await talk();
  for (let count = 0; count < 5; count++) {
    const socket = await watch();
    socket.send(request(1, 'app/present'));
    expect(String(await once(socket, 'message'))).toContain('VIEW_ONLY');
    socket.send('9'.repeat(5000));
    await once(socket, 'close');
  }
  expect(logged).toHaveBeenCalledTimes(1);
});
