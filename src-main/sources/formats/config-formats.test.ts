import { describe, expect, it } from 'vitest';
import { damageOf, read } from './formats.fixture';

describe('YAML', () => {
  it('keeps the spelling of scalars', async () => {
    const text =
      'db:\n  port: 0080\n  version: 1.10\n  tls: no\n  at: 2001-01-01\n  name: "null"\n0x1F: 1e3\n';
    expect(await read('yaml', text)).toEqual({
      'db/port': '0080',
      'db/version': '1.10',
      'db/tls': 'no',
      'db/at': '2001-01-01',
      'db/name': 'null',
      '0x1F': '1e3',
    });
  });

  it('resolves aliases and merge keys, where a mapping’s own names win', async () => {
    const text = 'a: &a {x: 1, y: 2}\nb: &b {y: 3, z: 4}\nc:\n  <<: [*a, *b]\n  x: 5\nd: *b\n"<<": plain\n';
    expect(await read('yaml', text)).toMatchObject({
      'c/x': '5',
      'c/y': '2',
      'c/z': '4',
      'd/z': '4',
      '<<': 'plain',
    });
  });

  it('reads CRLF like LF, also in a block, and ignores empty documents', async () => {
    expect(await read('yaml', '---\r\na: |\r\n  x\r\n  y\r\n---\r\n')).toEqual({ a: 'x\ny\n' });
    expect(await read('yaml', '# nothing\n')).toEqual({});
  });

  it('keeps what is below a level as JSON, with numbers only where JSON spells them so', async () => {
    const text = 'db: {port: 0080, pool: 1.10, tls: true, id: "7", none: ~, hosts: [a]}';
    expect(await read('yaml', text, { depth: 1 })).toEqual({
      db: '{"port":"0080","pool":1.10,"tls":true,"id":"7","none":null,"hosts":["a"]}',
    });
  });

  it('refuses aliases that expand to gigabytes', async () => {
    const level = (n: number) => `l${n + 1}: &l${n + 1} [${Array(9).fill(`*l${n}`).join()}]\n`;
    const text = `l0: &l0 ${'x'.repeat(10_000)}\n${Array.from({ length: 12 }, (_, n) => level(n)).join('')}`;
    expect(await damageOf('yaml', text)).toMatchObject({ reason: 'tooMany' });
  });
});

describe('JSON', () => {
  const text =
    '{"v": 1.10, "id": 12345678901234567890, // why\n"hosts": ["a", {"b": false}], "no": null, "e": {},}';

  it('keeps the spelling of numbers, and skips what has no value', async () => {
    expect(await read('json', text)).toEqual({
      v: '1.10',
      id: '12345678901234567890',
      'hosts/0': 'a',
      'hosts/1/b': 'false',
    });
  });

  it('takes another separator, lists as values, and empty values', async () => {
    expect(await read('json', text, { separator: '::' })).toHaveProperty(['hosts::1::b']);
    expect(await read('json', text, { lists: 'json', empty: 'value' })).toMatchObject({
      hosts: '["a",{"b":false}]',
      no: '',
      e: '',
    });
  });

  it('gives the whole file as one value', async () => {
    expect(Object.values(await read('json', '{ "a": 1 }\r\n', { depth: 0 }))).toEqual(['{ "a": 1 }\r\n']);
  });
});

it('.env knows quotes, export and comments, and expands nothing', async () => {
  const text = [
    '# settings',
    'export A = b c # why',
    'PASSWORD=a#b',
    'COLOUR=#fff',
    String.raw`D="x\n\"y\" \d\\" # why`,
    String.raw`S='$A\n`,
    "two'",
    '',
    'EMPTY= # none',
    'DB__HOST=${A}',
  ].join('\r\n');
  expect(await read('env', text, { split: true })).toEqual({
    A: 'b c',
    PASSWORD: 'a#b',
    COLOUR: '#fff',
    D: 'x\n"y" \\d\\',
    S: '$A\\n\ntwo',
    EMPTY: '',
    'DB/HOST': '${A}',
  });
});

it('.properties knows its separators, continued lines and escapes', async () => {
  const text = '! why\r\ndb.user = caf\\u00e9\r\nlist: a, \\\r\n   b\r\npath C:\\\\users\r\nflag\r\n';
  expect(await read('properties', text)).toEqual({
    'db.user': 'café',
    list: 'a, b',
    path: 'C:\\users',
    flag: '',
  });
  expect(await read('properties', text, { split: true })).toHaveProperty(['db/user']);
});

it.each([
  ['yaml', 'a: 1\nb: 2\n c: 3\n', 2, 'syntax'],
  ['yaml', 'a: 1\nb: *nowhere\n', 2, 'syntax'],
  ['yaml', 'a: &a\n  b: *a\n', 2, 'syntax'],
  ['yaml', 'a: 1\n---\nb: 2\n', 3, 'documents'],
  ['yaml', 'a: 1\nb: !Ref other\n', 2, 'tag'],
  ['yaml', '\njust words\n', 2, 'shape'],
  ['yaml', `a: 1\nb: ${'['.repeat(5000)}`, 2, 'tooDeep'],
  ['json', '{\n"a": 1\n"b": 2}', 3, 'syntax'],
  ['json', '{\n"a": {\n"b": "cu', 3, 'cut'],
  ['json', '{\n"a": "\\ud800"}', 2, 'encoding'],
  ['json', '['.repeat(50_000), 1, 'tooDeep'],
  ['yaml', '', 1, 'empty'],
  ['env', '\ufeff\r\n', 1, 'empty'],
  ['env', 'A=1\nno sign here\n', 2, 'syntax'],
  ['env', 'A="1\n2"\nB="open\nC=3\n', 3, 'syntax'],
  ['properties', 'a=1\npath=C:\\users\n', 2, 'encoding'],
] as const)('damaged %s names its line (%#)', async (format, text, line, reason) => {
  expect(await damageOf(format, text)).toMatchObject({ line, reason });
});

it('a configuration file past the limit is refused', async () => {
  expect(await damageOf('env', '\n'.repeat(8 * 2 ** 20 + 1))).toMatchObject({ limitMib: 8 });
});
