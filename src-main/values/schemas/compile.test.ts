import { readFileSync } from 'node:fs';
import { create, type DescFile, toBinary } from '@bufbuild/protobuf';
import * as wkt from '@bufbuild/protobuf/wkt';
import { expect, it } from 'vitest';
import { compile } from './compile';

const file = (name: string, text: string) => ({ name, content: Buffer.from(text) });
const setOf = (...files: DescFile[]) => ({
  name: 'set.binpb',
  content: toBinary(
    wkt.FileDescriptorSetSchema,
    create(wkt.FileDescriptorSetSchema, { file: files.map(({ proto }) => proto) }),
  ),
});
const having = (type: string): unknown => expect.arrayContaining([type]);

it('sources may come in any order', () => {
  const files = ['kv.proto', 'header.proto', 'mvcc.proto'].map((name) => ({
    name,
    content: readFileSync(`resources/proto/${name}`),
  }));
  expect(compile(files)).toMatchObject({ types: having('etcdserverpb.TxnRequest') });
});

it('so may the files of descriptor sets', () => {
  const sets = [
    setOf(wkt.file_google_protobuf_type, wkt.file_google_protobuf_any),
    setOf(wkt.file_google_protobuf_source_context),
  ];
  expect(compile(sets)).toMatchObject({ types: having('google.protobuf.Field') });
});

it('an import that only brings options is not needed', () => {
  const source = `syntax = "proto3"; package a.b; import "gogoproto/gogo.proto"; import "google/protobuf/descriptor.proto";
    extend google.protobuf.FieldOptions { bool secret = 5000; }
    message M { string s = 1 [(gogoproto.nullable) = false]; map<string, M> m = 2; }
    service S { rpc Get(M) returns (M); }`;
  expect(compile([file('a.proto', source)])).toMatchObject({ types: ['a.b.M'] });
});

it.each([
  [
    { why: 'syntax', file: 'a.proto', detail: "illegal id ';' (line 2)" },
    file('a.proto', 'message A {\noptional bool b = ; }'),
  ],
  [
    { why: 'import', file: 'x/b.proto' },
    file('a.proto', 'import "x/b.proto"; message A { optional B b = 1; }'),
  ],
  [{ why: 'import', file: 'google/protobuf/any.proto' }, setOf(wkt.file_google_protobuf_type)],
  [{ why: 'invalid' }, file('a.proto', 'message A { optional B b = 1; }')],
  [{ why: 'syntax' }, file('a.proto', 'message A {'.repeat(500))],
  [{ why: 'no-set', file: 'a.go' }, file('a.go', 'package main')],
  [{ why: 'empty' }, file('a.proto', 'enum E { A = 0; }')],
  [{ why: 'too-large' }, file('a.proto', ' '.repeat(5 * 2 ** 20))],
])('files are refused with %j', (refusal, chosen) => {
  expect(compile([chosen])).toMatchObject(refusal);
});

it.each([
  ['its messages', 4200, 1, 'bool'],
  ['the types of its fields', 70, 60, 'M0'],
])(
  'a small schema is refused when a long package name repeats in %s for megabytes',
  (_where, messages, fields, type) => {
    const body = Array.from({ length: fields }, (_, at) => `optional ${type} f${at} = ${at + 1};`).join(' ');
    const lines = Array.from({ length: messages }, (_, at) => `message M${at} { ${body} }`);
    const source = `package ${'p'.repeat(1000)}; ${lines.join('\n')}`;
    const result = compile([file('a.proto', source)]);
    expect('why' in result && result.why).toBe('too-large');
  },
);

it.each([
  ['its own name', (length: number) => `message ${'M'.repeat(length)}`],
  ['its package', (length: number) => `package ${'p'.repeat(length - 2)}; message M`],
])('a message is refused when %s makes its full name too long for a binding', (_what, start) => {
  const withName = (length: number) =>
    compile([file('a.proto', `${start(length)} { optional bool b = 1; }`)]);
  expect(withName(1024)).toHaveProperty('types.0.length', 1024);
  expect(withName(1025)).toHaveProperty('why', 'too-large');
});
