import { encode, ExtData } from '@msgpack/msgpack';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { scaled } from '../../../test/support/matrix';
import { EncodeError } from '../format/format';
import { msgpackToJson } from './msgpack-json';

const read = (bytes: Uint8Array) => msgpackToJson(Buffer.from(bytes)).toString();
const hex = (digits: string) => Buffer.from(digits.replaceAll(' ', ''), 'hex');

it('reads any JSON data that the library wrote', () => {
  fc.assert(
    fc.property(
      fc.oneof(fc.jsonValue({ stringUnit: 'binary' }), fc.maxSafeInteger(), fc.integer()),
      (data) => {
        expect(JSON.stringify(JSON.parse(read(encode(data))))).toBe(JSON.stringify(data));
      },
    ),
    { numRuns: scaled(200, 2000), seed: 1 },
  );
});

it.each([0, 1, 2, 4, 8, 15, 16, 31, 32, 255, 256, 65_535, 65_536])(
  'reads whatever has a length of %i',
  (length) => {
    const list = Array.from({ length }, (_, at) => -at - 1);
    const plain = ['a'.repeat(length), list, Object.fromEntries(list.map((at) => [`k${at}`, -at]))];
    const [bytes, data] = [new Uint8Array(length).fill(0xab), { $bytes: 'ab'.repeat(length) }];
    expect(read(encode([plain, bytes, new ExtData(7, bytes)]))).toBe(
      JSON.stringify([plain, data, { $extension: 7, data }]),
    );
  },
);

it.each([
  ['83 a162 01 02 03 a162 04', '{"b":1,"2":3,"b":4}'],
  ['92 ca40000000 cb7ff8000000000000', '[2.0,"NaN"]'],
  ['92 d38000000000000000 cfffffffffffffffff', '[-9223372036854775808,18446744073709551615]'],
  ['d6ff 00000001', '{"$time":"1970-01-01T00:00:01.000Z"}'],
])('reads %s as %s', (digits, text) => expect(read(hex(digits))).toBe(text));

it.each([
  ['the unused head', 'c1'],
  ['a text that is cut off', 'a3 61'],
  ['a list that claims four billion items', 'dd ffffffff 00'],
  ['a list as a key', '81 9100 00'],
  ['endless nesting', `${'91'.repeat(100_000)} 00`],
])('refuses %s', (_, digits) => expect(() => read(hex(digits))).toThrow(EncodeError));
