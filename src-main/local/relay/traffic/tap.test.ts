import { once } from 'node:events';
import { connect as connectHttp2, constants, createServer as createHttp2Server } from 'node:http2';
import { type AddressInfo, connect, createServer } from 'node:net';
import { gzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished } from 'vitest';
import { scaled } from '../../../../test/support/matrix';
import * as kv from '../../../etcd/gen/kv_pb';
import { fuzz } from '../../../etcd/random-bytes.fixture';
import {
  base64,
  begin,
  block,
  data,
  followed,
  frame,
  goAway,
  message,
  PREFACE,
  reset,
  trailers,
} from './conversation.fixture';

const key = Buffer.from('key');
const NOTHING = Buffer.alloc(0);
const put = message(kv.PutRequestSchema, { key, value: Buffer.from('value'), lease: 255n });
const done = message(kv.PutResponseSchema, { header: { clusterId: 2n ** 63n, revision: 41n } });

describe('the protocol of a connection', () => {
  it.each([
    ['grpc', PREFACE.toString()],
    ['http', 'GET /health HTTP/1.1\r\n\r\n'],
    ['http', 'PUT / HTTP/1.1\r\n\r\n'],
    ['tls', '\x16\x03\x01'],
    ['other', '\x00\x01'],
  ])('is %s for %j', (protocol, first) => {
    const { tap, news } = followed(NOTHING);
    expect(news.take().connections).toEqual([]);
    for (const byte of Buffer.from(first)) tap.sent(Buffer.from([byte]));
    expect(news.take().connections).toMatchObject([{ protocol, bytesSent: first.length }]);
  });
});

describe('calls', () => {
  const path = block({ ':path': '/etcdserverpb.KV/Put', token: 'secret' });
  const padded = (bytes: Buffer) => [Buffer.from([3]), bytes, Buffer.alloc(3)];
  const large = message(kv.PutRequestSchema, { key, value: Buffer.alloc(9000) });
  const requests = Buffer.concat([
    PREFACE,
    frame(4, 0, 0),
    frame(1, 0x28, 1, ...padded(Buffer.concat([Buffer.alloc(5), path.subarray(0, 9)]))),
    frame(9, 0, 1, path.subarray(9)),
    frame(9, 4, 1),
    begin(3, 'Range'),
    frame(0, 8, 1, ...padded(put.subarray(0, 3))),
    frame(0, 8, 1, ...padded(NOTHING)),
    data(3, message(kv.RangeRequestSchema, { key, rangeEnd: Buffer.from('kez') }, gzipSync)),
    data(1, put.subarray(3)),
    frame(0xee, 0xff, 0, key),
    begin(5, 'Put'),
    data(5, large.subarray(0, 5000)),
    data(5, large.subarray(5000)),
  ]);
  const answers = Buffer.concat([
    frame(1, 4, 1, block({ ':status': '200' })),
    data(1, done),
    trailers(1, 0),
    trailers(3, 14, 'no%20leader'),
    reset(5, 7),
  ]);

  it('are read the same wherever the bytes are cut, also when their buffer is used again', () => {
    for (let size = 1; size < 300; size++) {
      const { tap, news } = followed(NOTHING);
      const buffer = Buffer.alloc(size);
      for (let at = 0; at < requests.length; at += size)
        tap.sent(buffer.subarray(0, requests.copy(buffer, 0, at)));
      for (let at = 0; at < answers.length; at += size)
        tap.received(buffer.subarray(0, answers.copy(buffer, 0, at)));
      expect(news.take()).toMatchObject({
        connections: [{ protocol: 'grpc', calls: { Put: 2, Range: 1 }, bytesSent: requests.length }],
        calls: [
          { method: 'Put', key: base64('key'), lease: 'ff', status: 0, message: null, revision: '41' },
          { method: 'Range', key: base64('key'), rangeEnd: base64('kez'), status: 14, message: 'no leader' },
          { method: 'Put', key: base64('key'), status: 14 },
        ],
      });
    }
  });

  it('in damaged bytes never throw, and leave the bytes as they are', async () => {
    const sample = Uint8Array.from(Buffer.concat([requests.subarray(PREFACE.length, 300), answers]));
    const share = await fuzz(scaled(1000, 30_000), sample, (bytes) => {
      const { tap, news } = followed();
      const copy = Buffer.from(bytes);
      tap.sent(copy);
      tap.received(copy);
      tap.end('client');
      expect(copy.equals(bytes)).toBe(true);
      expect(news.take().connections).toMatchObject([{ bytesReceived: bytes.length, end: {} }]);
    });
    expect(share).toBe(1);
  });

  it('are not read after a header that refers to nothing, but their bytes are counted', () => {
    const { tap, news } = followed();
    tap.sent(frame(1, 4, 1, Buffer.from([0xfe])));
    tap.sent(begin(3, 'Put'));
    const [connection] = news.take().connections;
    expect(connection).toMatchObject({ protocol: 'other', bytesSent: 34 + begin(3, 'Put').length });
    expect(connection?.calls).toEqual({});
  });

  it('that get no status are cancelled, overdue or lost', () => {
    const { tap, news } = followed();
    const overdue = { 'grpc-timeout': '1n' };
    tap.sent(Buffer.concat([begin(1, 'Lock', { 'grpc-timeout': '1H' }), begin(3, 'Put', overdue)]));
    tap.sent(Buffer.concat([begin(5, 'Range'), begin(7, 'Txn'), reset(1), reset(3)]));
    tap.received(goAway(5));
    tap.end('client');
    const { calls, connections } = news.take();
    expect(calls.map(({ method, status }) => `${method} ${status}`)).toEqual([
      'Lock cancelled',
      'Put 4',
      'Txn lost',
      'Range lost',
    ]);
    expect(connections).toMatchObject([{ end: { by: 'node' } }]);
  });

  it('of a transaction tell its first key and what it reads', () => {
    const { tap, news } = followed();
    const read = (name: string) => ({
      request: { case: 'requestRange' as const, value: { key: Buffer.from(name) } },
    });
    const request = message(kv.TxnRequestSchema, {
      success: [{ request: { case: 'requestPut', value: { key } } }, read('a')],
      failure: [{ request: { case: 'requestTxn', value: { success: [read('b')] } } }],
    });
    tap.sent(Buffer.concat([begin(1, 'Txn'), data(1, request), reset(1)]));
    expect(news.take().calls).toMatchObject([
      { key: base64('key'), reads: ['a', 'b'].map((name) => ({ key: base64(name), rangeEnd: '' })) },
    ]);
  });

  it('of Node’s HTTP/2 are followed through padding, long headers and changes of the table’s size', async () => {
    const { tap, news } = followed(NOTHING);
    const options = { paddingStrategy: constants.PADDING_STRATEGY_MAX };
    const sizes = [65_536, 0, 100, 4096];
    const server = createHttp2Server(options).on('stream', (stream, headers) => {
      const number = Number(headers['number']);
      if (number % 20 === 0) stream.session?.settings({ headerTableSize: sizes[(number / 20) % 4] ?? 0 });
      stream.respond(
        { 'grpc-status': number % 17, 'grpc-message': `%C3%A9${number % 30}` },
        { endStream: true },
      );
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const proxy = createServer({ noDelay: true }, (client) => {
      const node = connect({
        port: (server.address() as AddressInfo).port,
        host: '127.0.0.1',
        noDelay: true,
      });
      client.on('data', (bytes) => tap.sent(bytes)).pipe(node);
      node.on('data', (bytes) => tap.received(bytes)).pipe(client);
      for (const socket of [client, node]) socket.on('error', () => undefined);
    });
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    const session = connectHttp2(`http://127.0.0.1:${(proxy.address() as AddressInfo).port}`, options);
    onTestFinished(() => {
      for (const each of [session, proxy, server]) each.close();
    });
    const numbers = Array.from({ length: 200 }, (_, number) => number);
    for (const number of numbers) {
      if (number % 30 === 0) session.settings({ headerTableSize: sizes[(number / 30) % 4] ?? 0 });
      const filler = `~${number}|`.repeat(number % 50 === 0 ? 6000 : number % 40);
      await once(session.request({ ':path': `/a.B/M${number % 7}`, number, filler }).resume(), 'close');
    }
    expect(news.take().calls).toMatchObject(
      numbers.map((number) => ({
        method: `M${number % 7}`,
        status: number % 17,
        message: `é${number % 30}`,
      })),
    );
  });
});
