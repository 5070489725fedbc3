import { isUtf8 } from 'node:buffer';
import { parse as parseCsv } from 'csv-parse/sync';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parse as parseYaml } from 'yaml';
import { scaled } from '../../../test/support/matrix';
import { readBytes, write, writeTexts } from './formats.fixture';

const runs = { seed: 74, numRuns: scaled(100, 5000) };

/** Pieces that mean something to a format, so that random texts meet its rules. */
const piece = fc.oneof(
  fc.constantFrom(
    ...Array.from('ab/_/ \n\n\t\r\0"\'\\#:-=+@;,|>&*!%?[{~é\u0085\u00a0\u2028\ufeff'),
    '\r\n',
    '<<',
  ),
  fc.constantFrom('null', 'no', 'true', '0080', '1.10', '-5', '---', '...', 'Key', 'Value'),
  fc.string({ unit: 'binary', maxLength: 2 }),
);
const text = fc.array(piece, { maxLength: 6 }).map((pieces) => Buffer.from(pieces.join('')));
const path = fc
  .array(fc.constantFrom('a', '/', '-', '_'), { maxLength: 6 })
  .map((all) => Buffer.from(all.join('')));
const binary = fc.uint8Array({ maxLength: 4 }).map((bytes) => Buffer.from(bytes));
const rarely = <T>(usual: fc.Arbitrary<T>, rare: fc.Arbitrary<T>) =>
  fc.oneof({ arbitrary: usual, weight: 30 }, { arbitrary: rare, weight: 1 });
const key = rarely(fc.oneof(path, text), binary).filter(({ length }) => length > 0);
const entries = fc
  .uniqueArray(fc.tuple(key, rarely(text, binary)), { selector: ([name]) => name.toString('hex') })
  .map((all) => all.toSorted(([some], [other]) => Buffer.compare(some, other)));

it.each(['yaml', 'json'] as const)(
  'nested %s gives text back exactly, and refuses other bytes',
  async (format) => {
    const property = fc.asyncProperty(entries, fc.constantFrom('/', '__'), async (all, separator) => {
      const written = write(format, all, { separator });
      if (all.flat().every((bytes) => isUtf8(bytes)))
        expect(await readBytes(format, await written, { separator })).toEqual(all);
      else await expect(written).rejects.toMatchObject({ code: 'FORMAT_CANNOT_HOLD' });
    });
    await fc.assert(property, runs);
  },
);

it('CSV gives any value back exactly, has no formula, and refuses a key that is not text', async () => {
  const isText = (name: Buffer) =>
    isUtf8(name) && name.every((byte) => (byte >= 32 && byte !== 127) || [9, 10, 13].includes(byte));
  const property = fc.asyncProperty(entries, async (all) => {
    const written = write('csv', all);
    if (!all.every(([name]) => isText(name))) {
      await expect(written).rejects.toMatchObject({ code: 'FORMAT_CANNOT_HOLD' });
      return;
    }
    expect(await readBytes('csv', await written)).toEqual(all);
    for (const cell of parseCsv(await written, { bom: true }).flat())
      if (!/^[+-]?[\d.]+$/.test(cell)) expect(cell).not.toMatch(/(^|[;\t\r\n])[ "]*[=+\-@]/);
  });
  await fc.assert(property, runs);
});

const app = {
  '/app/db': 'main',
  '/app/db/port': '5432',
  '/app/motd': 'two\n  lines\n',
  '/app/net/tls': 'no',
  '/app/net/url': 'https://example.com:8443/a',
  '/app/net/zone/id': '0080',
  '/app/on': 'true',
};

it('YAML is relative to the folder, and quotes what another parser would respell', async () => {
  const file = await writeTexts('yaml', app, '/app/');
  expect(file).toBe(`db: main
db/port: 5432
motd: |
  two
    lines
net:
  tls: "no"
  url: https://example.com:8443/a
  zone:
    id: "0080"
"on": true
`);
  expect(parseYaml(file, { version: '1.1' })).toMatchObject({
    net: { tls: 'no', zone: { id: '0080' } },
    on: true,
  });
});

it('JSON is laid out as JSON.stringify does, and the top folder of all keys keeps its slash', async () => {
  const keys = { '/a/b/c': '1', '/a/d': '2', '/e/f': '3' };
  const nested = { '/a': { b: { c: '1' }, d: '2' }, '/e': { f: '3' } };
  expect(await writeTexts('json', keys, '')).toBe(`${JSON.stringify(nested, null, 2)}\n`);
});

it('a nested format refuses a key with the name of the folder, and YAML a name that is too long', async () => {
  await expect(writeTexts('json', { '/app/': 'x' }, '/app/')).rejects.toMatchObject({
    data: { key: '/app/', reason: 'keyAndFolder' },
  });
  await expect(writeTexts('yaml', { ['k'.repeat(1025)]: 'x' }, '')).rejects.toMatchObject({
    data: { reason: 'keyTooLong' },
  });
});
