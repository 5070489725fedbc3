import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readEtcdctlJson, writeEtcdctlJson } from './etcdctl-json';
import { inputOf, writeAll } from './file-input.fixture';
import { damageOf, read, readBytes, write } from './formats.fixture';
import { readQuorate, writeQuorate } from './quorate';
import { recognise } from './recognise';

const anyBytes = fc.oneof(
  fc.uint8Array(),
  fc.string({ unit: 'binary' }).map((text) => Buffer.from(text)),
  fc
    .string({ unit: fc.constantFrom('\ufeff', '\ufffd', '\u2028', '\r', '\n', '"', '\\', ' ', '\0', '😀') })
    .map((text) => Buffer.from(text)),
);
const anyPairs = fc.uniqueArray(
  fc.tuple(
    anyBytes.filter(({ length }) => length > 0),
    anyBytes,
  ),
  { selector: ([key]) => Buffer.from(key).toString('hex') },
);

describe.each(['quorate', 'etcdctl-json'] as const)('the format %s', (format) => {
  it('keeps any bytes in keys and values, and is recognised', async () => {
    await fc.assert(
      fc.asyncProperty(anyPairs, async (pairs) => {
        const file = await write(format, pairs);
        const sorted = pairs.toSorted(([a], [b]) => Buffer.compare(a, b));
        expect(await readBytes(format, file)).toEqual(
          sorted.map((pair) => pair.map((it) => Buffer.from(it))),
        );
        expect(recognise('keys', String(file))).toBe(format);
      }),
      { seed: 74, numRuns: 200 },
    );
  });

  it('refuses a file that was cut at any place', async () => {
    const pairs = ['a', 'b', 'c'].map((name) => [Buffer.from(name), Buffer.from(name)] as const);
    const file = String(await write(format, pairs)).trimEnd();
    for (let length = 0; length < file.length; length++)
      expect(await damageOf(format, file.slice(0, length))).toHaveProperty('reason');
  });

  it('reads a file that an editor saved as UTF-16 with CRLF', async () => {
    const pair = [Buffer.from('/größe'), Buffer.from('two\nlines')] as const;
    const text = String(await write(format, [pair])).replaceAll('\n', '\r\n');
    expect(await readBytes(format, Buffer.from(`\ufeff${text}\r\n`, 'utf16le'))).toEqual([pair]);
  });
});

describe('our own format', () => {
  const header = '{"format":"quorate-keys","version":1}\n';

  it('shows text as text and other bytes as base64, and names the prefix', async () => {
    const pairs = [
      ['/a/größe', '{"n":1}\n', 255n],
      ['/a/raw', Uint8Array.of(0, 0xff)],
    ] as const;
    const file = String(await writeAll(writeQuorate, pairs, { prefix: Buffer.from('/a/') }));
    expect(file.split('\n')).toEqual([
      '{"format":"quorate-keys","version":1,"prefix":"/a/","revision":"3","cluster":"cdf818194e3a8c32"}',
      String.raw`{"key":"/a/größe","value":"{\"n\":1}\n","lease":"ff"}`,
      '{"key":"/a/raw","valueBase64":"AP8="}',
      '{"end":true}',
      '',
    ]);
    const input = inputOf(file);
    const lines = [];
    for await (const entries of readQuorate(input)) lines.push(...entries.map(({ line }) => line));
    expect({ lines, prefix: String(input.prefix) }).toEqual({ lines: [2, 3], prefix: '/a/' });
  });

  it.each([
    ['{"key":"a",', 'syntax'],
    ['{"key":"a"}', 'shape'],
    ['{"key":"a","value":8080}', 'shape'],
    ['{"key":"a","value":"","valueBase64":""}', 'shape'],
    ['{"key":"a","valueBase64":"a*=="}', 'encoding'],
    [String.raw`{"key":"a","value":"\ud800"}`, 'encoding'],
  ])('names the line of %s', async (line, reason) => {
    expect(await damageOf('quorate', `${header}\n${line}\n{"end":true}`)).toMatchObject({ line: 3, reason });
  });

  it('refuses keys after the last line', async () => {
    const file = `${header}{"end":true}\n{"key":"a","value":""}`;
    expect(await damageOf('quorate', file)).toMatchObject({ line: 3, reason: 'shape' });
  });

  it('refuses a newer version', async () => {
    await expect(read('quorate', header.replace('1', '2'))).rejects.toMatchObject({ code: 'KEY_FILE_NEWER' });
  });
});

describe("etcdctl's JSON", () => {
  it('is written with exact 64-bit numbers', async () => {
    expect(String(await writeAll(writeEtcdctlJson, [['/a', 'hi', 2n ** 63n - 1n]]))).toBe(
      '{"header":{"cluster_id":14841639068965178418,"revision":3},"kvs":[{"key":"L2E=","create_revision":2,' +
        '"mod_revision":3,"version":2,"value":"aGk=","lease":9223372036854775807}],"count":1}\n',
    );
  });

  it('has an empty value where etcdctl leaves it out', async () => {
    const file = '{"header":{},"kvs":[{"key":"L2E=","value":"aGk="},{"key":"L2I="}],"count":2}';
    expect(await read('etcdctl-json', file)).toEqual({ '/a': 'hi', '/b': '' });
  });

  it('gives keys before the file has ended', async () => {
    const batches = readEtcdctlJson(
      inputOf(`{"kvs":[{"key":"L2E=","value":""},${' '.repeat(99)}!`, 'keys', 50),
    );
    expect((await batches.next()).value).toHaveLength(1);
  });

  it.each([
    ['{"header":{},"kvs":[{"key":"L2E=","value":"aGk="}],"more":true,"count":9}', 1, 'more'],
    ['{"header":{},"kvs":[{"key":"L2E="}],"count":1}', 1, 'noValues'],
    ['{"header":{},"count":9}', 1, 'noValues'],
    ['{"name":"other"}', 1, 'shape'],
    ['{"kvs": [\n{\n"key": "/a",\n"value": "hi"\n}]}', 2, 'encoding'],
    ['{"kvs": [\n\n{"key" "L2E="}]}', 3, 'syntax'],
  ])('refuses %s', async (file, line, reason) => {
    expect(await damageOf('etcdctl-json', file)).toMatchObject({ line, reason });
  });
});
