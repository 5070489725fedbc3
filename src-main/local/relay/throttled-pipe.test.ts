import { once } from 'node:events';
import { type AddressInfo, connect, createServer, Socket } from 'node:net';
import { afterEach, expect, it, vi } from 'vitest';
import { ThrottledPipe } from './throttled-pipe';

const PIECE = Buffer.alloc(2 ** 20);
const slow = { cut: false, flap: null, delayMs: 1, jitterMs: 0, bytesPerSecond: null };

const server = createServer({ pauseOnConnect: true });
const sockets: Socket[] = [];
afterEach(() => {
  for (const socket of sockets.splice(0)) socket.destroy();
  server.close();
});

it('a sender waits while the receiver at the end of a slow link does not read, and then all arrives', async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const to = connect((server.address() as AddressInfo).port, '127.0.0.1');
  const [receiver] = (await once(server, 'connection')) as [Socket];
  const from = new Socket();
  sockets.push(from, to, receiver);
  const pipe = new ThrottledPipe(from, to);
  pipe.applyRules(slow);
  let sent = 0;
  await vi.waitUntil(
    () => {
      pipe.send(PIECE);
      return ++sent === 60 || from.isPaused();
    },
    { interval: 5, timeout: 10_000 },
  );
  expect(sent).toBeLessThan(60);
  expect(to.writableLength).toBeLessThanOrEqual(2 * PIECE.length);
  // Nor does it hold more when the link is healed.
  pipe.applyRules(null);
  expect(to.writableLength).toBeLessThanOrEqual(2 * PIECE.length);
  pipe.end();
  let received = 0;
  receiver.on('data', (bytes) => (received += bytes.length)).resume();
  await once(receiver, 'end');
  expect(received).toBe(sent * PIECE.length);
  expect(from.isPaused()).toBe(false);
});
