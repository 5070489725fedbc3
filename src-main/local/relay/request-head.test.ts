import { describe, expect, it } from 'vitest';
import { readHead } from './request-head';

const head = (...lines: readonly string[]) => Buffer.from([...lines, '', ''].join('\r\n'));
const PEER = 'X-PeerURLs: http://127.0.0.1:2380';

describe('the head of a request from one etcd to another', () => {
  it('tells who sends it, and whether it opens a stream', () => {
    const stream = head('GET /raft/stream/message/1 HTTP/1.1', 'Host: 127.0.0.1:2480', PEER);
    expect(readHead(stream)).toEqual({ length: stream.length, sender: 2380, isStream: true, body: 0 });
    const message = head('POST /raft HTTP/1.1', PEER, 'Content-Length: 12');
    expect(readHead(message)).toMatchObject({ sender: 2380, isStream: false, body: 12 });
    expect(readHead(head('GET /version HTTP/1.1'))).toMatchObject({ sender: null, body: 0 });
    expect(
      readHead(head('POST /raft/snapshot HTTP/1.1', PEER, 'Transfer-Encoding: chunked'))?.body,
    ).toBeNull();
  });

  it('is waited for until it is whole', () => {
    expect(readHead(Buffer.from('GET /raft HTTP/1.1\r\nHost'))).toBeNull();
  });

  it.each(['x', '-1', '1.5', '1e3', '', '9999999999999999'])(
    'is refused with %j as the length of its body',
    (length) => {
      expect(() => readHead(head('GET / HTTP/1.1', `Content-Length: ${length}`))).toThrow('length');
    },
  );

  it.each([
    ['Host: pages.example:2480'],
    ['Host: localhost.pages.example:2480'],
    ['Host: localhost:2480', 'Origin: http://pages.example'],
    ['Host: 127.0.0.1:2480', 'Origin: null'],
    ['Host: 127.0.0.1:2480', 'Sec-Fetch-Site: cross-site'],
    ['Host: 127.0.0.1:2480', 'Sec-Fetch-Site: none', 'Sec-Purpose: prefetch'],
  ])('is refused from a web page, with %s', (...lines) => {
    expect(() => readHead(head('GET /members HTTP/1.1', ...lines))).toThrow('page');
  });

  it.each([
    ['does not end', Buffer.alloc(5000, 'a')],
    ['is whole, but far longer than etcd’s', head('GET / HTTP/1.1', `a: ${'a'.repeat(5000)}`)],
    ['has far more lines than etcd’s', head('GET / HTTP/1.1', ...Array.from({ length: 40 }, () => 'a:'))],
  ])('is refused when it %s', (_, bytes) => {
    expect(() => readHead(bytes)).toThrow('long');
  });

  it('may have a long body behind it', () => {
    const bytes = Buffer.concat([head('POST /raft HTTP/1.1', 'Content-Length: 9000'), Buffer.alloc(9000)]);
    expect(readHead(bytes)?.body).toBe(9000);
  });
});
