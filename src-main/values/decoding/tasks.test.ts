import { deflateSync, gunzipSync, gzipSync } from 'node:zlib';
import { encode as toMsgpack } from '@msgpack/msgpack';
import { type FormatName, MAX_DECODED, MAX_UNASKED } from '@shared/contract/values';
import { CONTROLS } from '@shared/values/plain';
import { encode as toCbor } from 'cbor2';
import fc from 'fast-check';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { scaled } from '../../../test/support/matrix';
import { hex, samples } from './samples.fixture';
import { tasks } from './tasks';

const of = (value: Uint8Array | string, steps: readonly FormatName[] = []) => ({
  value: Buffer.from(value),
  steps,
  message: null,
});
const decode = (...asked: Parameters<typeof of>) => tasks.decode({ ...of(...asked), further: !asked[1] });
const textOf = (...asked: Parameters<typeof of>) => Buffer.from(decode(...asked).content ?? []).toString();
const encode = (text: string | Uint8Array, ...asked: Parameters<typeof of>) =>
  tasks.encode({ ...of(...asked), content: Buffer.from(text) });

describe('a value', () => {
  const data = `{"id":${String(0x64a56f8e3f3d2bd3n)},"b":{"$bytes":"ff00"},"l":[null,1.5]}`;
  it.each([
    ['gzip', ['gzip'], '7252327498286490579'],
    ['zlib', ['zlib'], '7252327498286490579'],
    ['zstd', ['zstd'], 'abccc'],
    ['jwt', ['jwt'], '"payload":{"id":7252327498286490579'],
    ['base64', ['base64', 'gzip'], '"on":true'],
    ['msgpack', ['msgpack'], data],
    ['cbor', ['cbor'], data],
    ['customResource', ['cbor'], '{"kind":"A"}'],
  ] as const)('in %s is recognised', (name, steps, text) => {
    expect(decode(samples[name]).steps).toEqual(steps);
    expect(textOf(samples[name]).replace(/\s/g, '')).toContain(text);
  });

  it.each([
    '',
    '⛼',
    '7252327498286490579',
    'abcdefghijklmnopqrstuvwx',
    'x^ is text',
    samples.time,
    samples.uuid,
  ])('is not guessed at: %s', (value) => {
    expect(decode(value)).toMatchObject({ steps: [], stopped: null });
  });

  it('of 8 or 16 bytes comes with what it could be', () => {
    expect(decode(samples.time).readings).toEqual([
      { format: 'time', text: '2023-11-14T22:13:20.123456789Z' },
      { format: 'number', text: '1700000000123456789' },
    ]);
    expect(decode(samples.uuid).readings[0]?.text).toBe('123e4567-e89b-12d3-a456-426614174000');
  });

  it('that decodes to many megabytes is decoded only on request', () => {
    const value = gzipSync(gzipSync(Buffer.alloc(MAX_UNASKED + 1)));
    expect(decode(value)).toMatchObject({
      steps: [],
      content: null,
      stopped: { format: 'gzip', why: 'unasked' },
    });
    expect(decode(value, ['gzip', 'gzip']).stopped?.why).toBe('unasked');
    expect(tasks.decode({ ...of(value), further: true, anySize: true }).content?.length).toBe(
      MAX_UNASKED + 1,
    );
  });

  it.each([
    ['gzip', 'too-large', gzipSync(Buffer.alloc(MAX_DECODED + 1))],
    ['zlib', 'too-large', deflateSync(Buffer.alloc(MAX_DECODED + 1))],
    ['zstd', 'too-large', hex('28b52ffd 00 a0 010000')],
    ['zstd', 'too-large', hex(`28b52ffd 00 38 ${'020010 61'.repeat(200)} 010000`)],
    ['zstd', 'too-large', hex(`28b52ffd 00 70 ${'0a0000 61'.repeat(1000)} 010000`)],
    ['gzip', 'malformed', samples.gzip.subarray(0, -1)],
    ['gzip', 'malformed', Buffer.concat([samples.gzip, hex('00 01')])],
    ['cbor', 'malformed', hex(`d9d9f7 ${'81'.repeat(100_000)} 00`)],
  ])('in %s that is %s says so', (format, why, value) => {
    expect(decode(value)).toMatchObject({ steps: [], stopped: { format, why } });
  });
});

describe('the rule for saving', () => {
  it.each([
    ['a float32', 'msgpack', 'inexact', hex('81 a161 ca3fc00000')],
    ['a key that is there twice', 'msgpack', 'inexact', hex('82 a161 01 a161 02')],
    ['a tag', 'cbor', 'inexact', hex('a1 6161 c101')],
    ['a signed token', 'jwt', 'one-way', samples.jwt],
  ] as const)('refuses %s', (_, format, why, value) => {
    expect(tasks.obstacle(of(value, [format]))).toEqual({ format, why });
    expect(encode('{}', gzipSync(value, { level: 1 }), ['gzip', format])).toEqual({ format, why });
  });

  it('compresses again only what was edited', () => {
    const value = gzipSync('old', { level: 1 });
    expect(tasks.obstacle(of(value, ['gzip']))?.why).toBe('recompressed');
    expect(encode('old', value, ['gzip'])).toEqual({ value });
    const edited = encode('new', value, ['gzip']);
    expect('value' in edited && gunzipSync(edited.value).toString()).toBe('new');
  });

  it.each([
    ['{"kind": "B"}', samples.customResource, 'cbor', hex('d9d9f7 a1 446b696e64 4142')],
    [
      '[4294967295, 18446744073709551615]',
      samples.msgpack,
      'msgpack',
      hex('92 ceffffffff cfffffffffffffffff'),
    ],
    ['abd', 'YWJj', 'base64', Buffer.from('YWJk')],
    ['???a', 'Pz8_Yg', 'base64', Buffer.from('Pz8_YQ')],
    ['???b', 'Pz8_YQ==', 'base64', Buffer.from('Pz8_Yg==')],
    ['???b', 'Pz8/YQ', 'base64', Buffer.from('Pz8/Yg')],
    ['hello!!', 'YWJj\r\nZA==\r\n', 'base64', Buffer.from('aGVs\r\nbG8h\r\nIQ==\r\n')],
    ['2023-11-14T22:13:20.12345679Z', samples.time, 'time', hex('17979cfe3d85cd16')],
  ] as const)('writes %s as the value was written', (text, before, format, value) => {
    expect(encode(text, before, [format])).toEqual({ value });
  });

  it.each([
    ['a', 'YWJj', { standard: 'YQ==', standardUnpadded: 'YQ' }],
    ['???a', 'Pz8_', { urlUnpadded: 'Pz8_YQ', url: 'Pz8_YQ==' }],
    ['???a', 'YWJjZA', { standardUnpadded: 'Pz8/YQ', urlUnpadded: 'Pz8_YQ' }],
  ])('leaves the variant of base64 for %s in place of %s to the user', (text, before, all) => {
    const options = Object.entries(all).map(([name, digits]) => ({
      variants: [name],
      value: Buffer.from(digits),
    }));
    expect(encode(text, before, ['base64'])).toEqual({ options });
  });

  it.each([
    ['{"a": 18446744073709551616}', samples.msgpack, 'msgpack'],
    ['{"$bytes": "xy"}', samples.cbor, 'cbor'],
    ['{"a": {"b": 1}, "\\u0061": 2}', samples.cbor, 'cbor'],
    ['["\\ud83d"]', samples.msgpack, 'msgpack'],
    ['[1e999]', samples.cbor, 'cbor'],
    ['{', samples.cbor, 'cbor'],
    ['18446744073709551616', samples.time, 'number'],
    ['2023-02-30T00:00:00Z', samples.time, 'time'],
    ['123e4567', samples.uuid, 'uuid'],
  ] as const)('does not write %s', (text, before, format) => {
    expect(encode(text, before, [format])).toHaveProperty('mistake');
  });

  const scalar = fc.oneof(
    fc.integer(),
    fc.string({ unit: 'binary' }),
    fc.uint8Array(),
    fc.bigInt(2n ** 32n, 2n ** 64n - 1n),
  );
  const name = fc.stringMatching(/^[a-z]{1,5}$/);
  const data = fc.dictionary(name, fc.oneof(scalar, fc.array(scalar)), { noNullPrototype: true });
  const binary = (length: number) =>
    fc.uint8Array({ minLength: length, maxLength: length }).map((bytes) => bytes.fill(0xff, 1, 2));
  const packed = data.map((each) => toMsgpack(each, { useBigInt64: true }));
  it.each<[FormatName[], fc.Arbitrary<Uint8Array>]>([
    [['msgpack'], packed],
    [['cbor'], data.map((each) => toCbor(each))],
    [['base64', 'gzip', 'msgpack'], packed.map((each) => Buffer.from(gzipSync(each).toString('base64')))],
    [['number'], binary(8)],
    [['uuid'], binary(16)],
    [['time'], binary(8).map((bytes) => bytes.fill(0x17, 0, 1))],
  ])('makes any value in %j of any other, to the byte', (steps, value) => {
    fc.assert(
      fc.property(value, value, (before, after) => {
        const answer = encode(textOf(after, steps), before, steps);
        const options = 'options' in answer ? answer.options : [answer];
        expect(options).toContainEqual(expect.objectContaining({ value: Buffer.from(after) }));
      }),
      { numRuns: scaled(40, 300), seed: 1 },
    );
  });
});

it.each([
  ['msgpack', '95cb400000000000000002cb8000000000000000cccba161'],
  ['cbor', '85f9400002f9800018cb6161'],
] as const)('in %s, 2.0 is written as a float, is read as one, and can be edited again', (format, digits) => {
  const [text, value] = ['[2.0,2,-0.0,203,"a"]', hex(digits)];
  expect(encode(text, hex('80'), [format])).toEqual({ value });
  expect(textOf(value, [format])).toBe(text);
  expect(tasks.obstacle(of(value, [format]))).toBeNull();
});

it('a large content is searched for controls only once', () => {
  const search = vi.spyOn(CONTROLS, 'test');
  onTestFinished(() => search.mockRestore());
  const content = 'some words '.repeat(10_000);
  expect(decode(gzipSync(content)).steps).toEqual(['gzip']);
  expect(search.mock.calls.filter(([text]) => text === content)).toHaveLength(1);
});
