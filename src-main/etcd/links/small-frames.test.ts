import { StreamDecoder } from '@grpc/grpc-js/build/src/stream-decoder';
import { expect, it } from 'vitest';
import { joinSmallFrames, piecesOf } from './small-frames';

joinSmallFrames();

it('a message that comes byte by byte is whole in the end, and takes little more than its size until then', () => {
  const size = 200_000;
  const message = Buffer.alloc(5 + size, 'etcd').fill(0, 0, 5);
  message.writeUInt32BE(size, 1);
  const reader = new StreamDecoder(size);
  let most = 0;
  const whole: Buffer[] = [];
  for (const byte of message) {
    whole.push(...reader.write(Buffer.of(byte)));
    most = Math.max(most, piecesOf(reader).length);
  }
  expect(whole).toHaveLength(1);
  expect(whole[0]?.equals(message)).toBe(true);
  expect(most).toBeLessThan(2000);
  expect(piecesOf(reader)).toEqual([]);
});

it('large pieces stay as they are', () => {
  const reader = new StreamDecoder(2 ** 24);
  const head = Buffer.alloc(5);
  head.writeUInt32BE(2 ** 24, 1);
  reader.write(head);
  const piece = Buffer.alloc(4096);
  for (let count = 0; count < 2000; count++) reader.write(piece);
  expect(piecesOf(reader)).toHaveLength(2000);
});
