import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as later } from 'node:timers/promises';
import { afterEach, describe, expect, it } from 'vitest';
import type { LinkRule } from './protocol';
import { NodeDialer } from './node-dialer';
import { PeerConnection } from './peer-connection';

const PEER = 'X-PeerURLs: http://127.0.0.1:2\r\n';
const SNAPSHOT = Buffer.from(`POST /raft/snapshot HTTP/1.1\r\n${PEER}Transfer-Encoding: chunked\r\n\r\n`);
const STREAM = Buffer.from(`GET /raft/stream/message/1 HTTP/1.1\r\n${PEER}\r\n`);
/** More than a lane and the system hold back. */
const MUCH = randomBytes(24 * 2 ** 20);
const FREE: LinkRule = { cut: false, flap: null, delayMs: 0, jitterMs: 0, bytesPerSecond: null };
const RULES = [
  null,
  { ...FREE, delayMs: 3, jitterMs: 5 },
  FREE,
  { ...FREE, bytesPerSecond: 1e6 },
  { ...FREE, delayMs: 500 },
];

const ends: (() => unknown)[] = [];
afterEach(() => {
  for (const end of ends.splice(0).reverse()) end();
});

/** Both ends of a connection through a relay. */
async function linked(place: string) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-relay-'));
  ends.push(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'peer');
  const node = createServer({ allowHalfOpen: true }).listen(
    place === 'socket' ? { path } : { port: 0, host: '127.0.0.1' },
  );
  const peerListener = createServer({ allowHalfOpen: true }).listen(0, '127.0.0.1');
  await Promise.all([once(node, 'listening'), once(peerListener, 'listening')]);
  const { port } = peerListener.address() as AddressInfo;
  const asking = connect({ port, host: '127.0.0.1', allowHalfOpen: true, noDelay: true });
  const [accepted] = (await once(peerListener, 'connection')) as [Socket];
  let rule: LinkRule | null = null;
  const listens = place === 'socket' ? path : (node.address() as AddressInfo).port;
  const dialer = new NodeDialer(listens);
  const relay = new PeerConnection(accepted.setNoDelay(), { port, dial: dialer.dial, ruleOf: () => rule });
  const [asked] = (await once(node, 'connection')) as [Socket];
  ends.push(() => {
    relay.close();
    dialer.close();
    for (const socket of [asking, asked]) socket.destroy();
    for (const server of [node, peerListener]) server.close();
  });
  const applyRules = (next: LinkRule | null) => {
    rule = next;
    relay.applyRules();
  };
  return { asking, asked, applyRules, closed: once(accepted, 'close') };
}

/** Reads with pauses, until it has so many bytes or the other side has ended. */
function read(socket: Socket, max = Infinity): Promise<Buffer> {
  const parts: Buffer[] = [];
  return new Promise((resolve, reject) => {
    let length = 0;
    const done = () => resolve(Buffer.concat(parts));
    socket.on('error', reject).on('end', done);
    socket.on('data', (bytes) => {
      parts.push(bytes);
      length += bytes.length;
      if (length >= max) done();
      if (parts.length % 4 !== 0) return;
      socket.pause();
      setTimeout(() => socket.resume(), 2);
    });
  });
}

/** Without a difference of megabytes in the report. */
function expectSame(received: Buffer, ...parts: readonly Buffer[]): void {
  const sent = Buffer.concat(parts);
  expect(received.length).toBe(sent.length);
  expect(received.equals(sent)).toBe(true);
}

describe.each(process.platform === 'win32' ? ['port'] : ['port', 'socket'])(
  'a link to a node at a %s',
  (place) => {
    it.each([
      ['a snapshot', SNAPSHOT, [null]],
      ['a snapshot while the rule changes', SNAPSHOT, RULES],
      ['a stream while the rule changes', STREAM, RULES],
    ])('brings slow readers each byte of %s', async (_, head, rules) => {
      const { asking, asked, applyRules } = await linked(place);
      let turn = 0;
      const changes = setInterval(() => applyRules(rules[turn++ % rules.length] ?? null), 7);
      ends.push(() => clearInterval(changes));
      asking.write(Buffer.concat([head, MUCH]));
      asked.write(MUCH);
      const [request, answer] = await Promise.all([
        read(asked, head.length + MUCH.length),
        read(asking, MUCH.length),
      ]);
      expectSame(request, head, MUCH);
      expectSame(answer, MUCH);
    });

    it.each([1, 7, 60, 1000])('passes on requests that come in pieces of %i bytes', async (size) => {
      const { asking, asked, applyRules } = await linked(place);
      applyRules({ ...FREE, delayMs: 2 });
      const nameless =
        'GET /version HTTP/1.1\r\n\r\nPOST /leases HTTP/1.1\r\nContent-Length: 6\r\n\r\na\r\n\r\nb';
      const sent = Buffer.concat([Buffer.from(nameless), SNAPSHOT, MUCH.subarray(0, 50)]);
      const received = read(asked);
      for (let at = 0; at < sent.length; at += size) {
        asking.write(sent.subarray(at, at + size));
        await later(1);
      }
      asking.end();
      expectSame(await received, sent);
    });

    it.each([0, 50])('brings all that the node sent before it closed, %i ms late', async (delayMs) => {
      const { asking, asked, applyRules, closed } = await linked(place);
      applyRules({ ...FREE, delayMs });
      asking.write(STREAM);
      await read(asked, STREAM.length);
      asked.end(MUCH, () => asked.destroy());
      expectSame(await read(asking), MUCH);
      await closed;
    });

    it.each([
      ['request', SNAPSHOT],
      ['answer', STREAM],
    ])('answers one who has ended its half, with a late %s', async (_, head) => {
      const { asking, asked, applyRules, closed } = await linked(place);
      applyRules({ ...FREE, delayMs: 50 });
      asking.end(Buffer.concat([head, MUCH]));
      expectSame(await read(asked), head, MUCH);
      asked.end(MUCH);
      expectSame(await read(asking), MUCH);
      await closed;
    });

    it('that is throttled brings a large piece bit by bit, and the rest once it is healed', async () => {
      const { asking, asked, applyRules } = await linked(place);
      applyRules({ ...FREE, bytesPerSecond: 10_000 });
      const sent = Buffer.concat([SNAPSHOT, MUCH.subarray(0, 60_000)]);
      const received = read(asked);
      asking.end(sent);
      const [first] = (await once(asked, 'data')) as [Buffer];
      // As much takes 5 s, after which etcd gives up on a silent connection.
      expect(first.length).toBeLessThan(50_000);
      applyRules(null);
      expectSame(await received, sent);
    });
  },
);
