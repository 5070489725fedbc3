import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { protobuf } from './raw';
import { recordOf } from './wire';

const hex = (digits: string) => Buffer.from(digits.replaceAll(' ', ''), 'hex');

it('every wire type is shown by the number of its field', () => {
  const value = hex(
    '08ffffffffffffffffff01 12026869 1a020801 2501000000 290200000000000000 33080734 3a02ff22',
  );
  expect(protobuf.decode(value).toString()).toBe(
    '1: 18446744073709551615\n2: "hi"\n3 {\n  1: 1\n}\n4: 0x00000001\n5: 0x0000000000000002\n6 {\n  1: 7\n}\n7: "\\xff\\x22"\n',
  );
});

it.each(['', '08', '0000', '0a0561', '0c', '0b14', '0e00', '08ffffffffffffffffffff01'])(
  '%j is no message',
  (digits) => {
    expect(protobuf.detect(hex(digits))).toBeNull();
  },
);

it('a message is likely when it has enough structure, and is no text', () => {
  const text = recordOf(1, Buffer.from('http://pd-0.pd-peer.tidb.svc.local:2380'));
  expect(
    [Buffer.concat([text, hex('1001')]), text, hex('0801')].map((value) => protobuf.detect(value)),
  ).toEqual(['likely', 'possible', 'possible']);
});

it('hashes are never likely, although some are messages', () => {
  const hash = (n: number) =>
    createHash('sha512')
      .update(String(n))
      .digest()
      .subarray(n % 60);
  expect(new Set(Array.from({ length: 20_000 }, (_, n) => protobuf.detect(hash(n))))).toEqual(
    new Set([null, 'possible']),
  );
});

it('nesting is followed only to a depth', () => {
  const deep = Array.from({ length: 1000 }).reduce<Buffer>((inner) => recordOf(1, inner), hex('0801'));
  expect(protobuf.decode(deep).toString().match(/\{$/gm)).toHaveLength(16);
  expect(protobuf.detect(Buffer.alloc(100_000, 0x0b))).toBeNull();
});

it('a long text is not offered as a message, although it would parse as one', () => {
  expect(protobuf.detect(Buffer.alloc(100, 'x'))).toBe('possible');
  expect(protobuf.detect(Buffer.alloc(100_000, 'x'))).toBeNull();
});
