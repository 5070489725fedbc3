import { describe, expect, it } from 'vitest';
import { damageOf, read } from './formats.fixture';
import { recognise } from './recognise';

const text = (data: string) => ({ encoding: 'utf8', data });
const dbx = {
  format: 'dbx-etcd-bundle',
  version: 1,
  prefix: '/',
  entries: [
    { key: text('/a'), value: { encoding: 'base64', data: 'aGk=' }, metadata: { lease: '0' } },
    { key: text('/b'), value: text('') },
  ],
};
const plain = [
  { key: '/a', value: 'hi' },
  { key: '/b', value: '' },
];
const consul = [
  { key: '/a', flags: 0, value: 'aGk=' },
  { key: '/b', flags: 42, value: null },
];

it.each([
  ['workbench', '2F61\n6869\n2F62\n\n'],
  ['etcdctl-hex', '\\x2f\\x61\n\\x68\\x69\n\\x2f\\x62\n\n'],
  ['dbx', JSON.stringify(dbx, null, 2)],
  ['consul', JSON.stringify(consul, null, '\t')],
  ['etcd-ui', JSON.stringify({ cluster: 'x', exportedAt: '2027-01-01', kvs: plain }, null, 2)],
  ['etcd-dump', JSON.stringify(plain)],
  ['json', '{"/a": "hi", "/b": ""}'],
  ['csv', 'Key,Value,Value Encoding,Revision,Version,Lease\n/a,aGk=,base64,2,1,0\n/b,,utf8,3,1,0'],
] as const)(
  '%s is recognised by its content and read, also with CRLF and empty lines',
  async (format, file) => {
    for (const variant of [file, `\r\n${file.replaceAll('\n', '\r\n')}\r\n\r\n`]) {
      expect(recognise('export.txt', variant)).toBe(format);
      expect(await read(format, variant)).toEqual({ '/a': 'hi', '/b': '' });
    }
  },
);

it.each([
  ['keys.json', '{"format":"quorate-keys","version":1}\n', 'quorate'],
  ['keys.json', '{"header":{"cluster_id":1,"revision":2},"kvs":[]}', 'etcdctl-json'],
  ['page.json', '{"header":{"title":"Shop"}}', 'json'],
  ['kv.json', '// from staging\n[{"key":"a","flags":0,"value":""}]', 'consul'],
  ['APP.YML', '{"a": 1}', 'yaml'],
  ['/srv/.env.production', '', 'env'],
  ['settings', '# why\n\nexport A=1', 'env'],
  ['settings', 'db.user = ann', 'properties'],
  ['settings', '# why\ndb:\n  user: ann', 'yaml'],
  ['keys.sh', '#!/usr/bin/env bash\nA=1', null],
  ['notes.txt', 'Dear reader', null],
])('%s with %j is %s', (name, start, format) => {
  expect(recognise(name, start)).toBe(format);
});

describe('CSV', () => {
  it.each([
    'key,value\n/a,"1,5;\n""x"""\n',
    'sep=;\r\nKEY;VALUE\r\n;\r\n/a;"1,5;\n""x"""\r\n\r\n',
    'Keys of "shop\n\nValue\tNote\tName\t\n"1,5;\n""x"""\tnew\t/a\t\n',
    '"Key", "Value"\n/a, "1,5;\n""x"""\nKey, Value\n',
  ])('is read as people save it (%#)', async (file) => {
    expect(await read('csv', file)).toEqual({ '/a': '1,5;\n"x"' });
  });

  it('loses the apostrophe before a formula, except in a file of dbx, which adds none', async () => {
    expect(await read('csv', "Key,Value\na,'=1\nb,'quoted'\n")).toEqual({ a: '=1', b: "'quoted'" });
    expect(await read('csv', "Key,Value,Value Encoding,Revision,Version,Lease\na,'=1,utf8,1,1,0")).toEqual({
      a: "'=1",
    });
  });
});

it.each([
  ['csv', '/a,1\n/b,2\n', 1, 'header'],
  ['csv', 'Title\nKey,Value\r\n/a,"1\r\n2"\r\n/b,1,5\r\n', 5, 'columns'],
  ['csv', 'Key,Value,Value Encoding\n/a,aGk=', 2, 'columns'],
  ['csv', 'Key,Value\n/a,1\n/b,"open\n/c,3\n', 3, 'quotes'],
  ['csv', 'Key,Value\n/a,{"b":1}\n', 2, 'quotes'],
  ['csv', 'Key,Value,Value Encoding\n/a,a?k=,base64\n', 2, 'encoding'],
  ['workbench', '\n', 1, 'empty'],
  ['workbench', '2F61\n686\n', 2, 'encoding'],
  ['workbench', '2F61\n6869\n2F62\n', 3, 'cut'],
  ['etcdctl-hex', '\\x2f\\x61\n6869\n', 2, 'encoding'],
  ['consul', '[\n{"key":"a","flags":0,"value":"aGk="},\n{"key":"b","flags":0,"value":"hi!"}]', 3, 'encoding'],
  ['consul', '{"key":"a"}', 1, 'shape'],
  ['etcd-dump', '[\n{"key":"a","value":1}]', 2, 'shape'],
  ['dbx', '{"format":"dbx-etcd-bundle","version":2,"entries":[]}', 1, 'shape'],
  ['etcd-ui', '{"db":{"port":1}}', 1, 'shape'],
] as const)('damaged %s names its line (%#)', async (format, file, line, reason) => {
  expect(await damageOf(format, file)).toMatchObject({ line, reason });
});
