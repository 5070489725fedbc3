import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defaultTuning } from '@shared/contract/local';
import type { ClusterNode } from '@shared/contract/nodes';
import { afterAll, expect, it } from 'vitest';
import { readClusterFile } from './read-file';
import { clusterYaml } from './write';

const folder = await mkdtemp(join(tmpdir(), 'quorate-file-'));
afterAll(() => rm(folder, { recursive: true }));

async function read(content: string | Buffer) {
  await writeFile(join(folder, 'quorate.yaml'), content);
  const needs = {
    checkTuning: () => undefined,
    sources: { recognise: () => Promise.resolve({ format: null, size: 0 }) },
  };
  return readClusterFile({ path: folder }, needs, { SET: 'x' });
}

async function keysOf(content: string | Buffer, encoding: BufferEncoding = 'utf8') {
  const { file, problems } = await read(content);
  expect(problems).toEqual([]);
  const text = (bytes: Uint8Array) => Buffer.from(bytes).toString(encoding);
  const entries = file?.seeds.flatMap((seed) => ('values' in seed ? seed.values : [])) ?? [];
  return new Map(entries.map(({ key, value }) => [text(key), text(value)]));
}

const SPELLINGS = [
  '1.10',
  '007',
  'yes',
  '1e3',
  'null',
  '~',
  '0x1F',
  'True',
  '12345678901234567890123',
  '2027-01-01',
  'constructor',
  '__proto__',
];

it('keys and values keep their spelling', async () => {
  const lines = SPELLINGS.map((text) => `  ${text}: ${text}`);
  expect(await keysOf(`keys:\n${lines.join('\n')}\n  empty:`)).toEqual(
    new Map([...SPELLINGS.map((text) => [text, text] as const), ['empty', '']]),
  );
  expect((await read('etcd: 3.10\nname: 007')).file?.blueprint).toMatchObject({ etcd: '3.10', name: '007' });
});

it.each(['utf8', 'utf16le'] as const)('reads %s with a byte order mark and CRLF', async (encoding) => {
  const content = Buffer.from('\ufeffnodes: 1\r\nkeys:\r\n  é: |\r\n    a\r\n    b\r\n', encoding);
  expect(await keysOf(content)).toEqual(new Map([['é', 'a\nb\n']]));
});

it.each(['', '# nothing yet\n', 'keys:\nusers:\nroles:\ntuning:\n'])(
  '%j gives the defaults',
  async (yaml) => {
    expect((await read(yaml)).file?.blueprint).toMatchObject({
      nodes: 3,
      hasAuth: false,
      tuning: defaultTuning,
    });
  },
);

it.each([
  ['nodes: 3\nuser:\n  a: b', 'unknown', 2],
  ['keys:\n  a: 1\n  b: 2\n  "a": 3', 'duplicate', 4],
  ['keys:\n\ta: 1', 'syntax', 2],
  ['\nnodes: three', 'whole', 2],
  ['nodes: 10', 'max', 1],
  ['- nodes', 'not-a-cluster', 1],
  ['etcd: /usr/bin/etcd', 'version', 1],
  ['keys:\n  a: 1\n  constructor:\n    nested: 1', 'text', 3],
  ['keys:\n  a: !!binary YQ==', 'tag', 2],
  ['keys:\n  a: *.example.com', 'alias', 2],
  ['keys:\n  "": a', 'empty-name', 2],
  ['keys:\n  - values: {}\n  - missing.json', 'no-file', 3],
  ['\nkeys: missing.json', 'no-file', 2],
  ['nodes: 1\n---\nnodes: 2', 'documents', 2],
  ['#'.repeat(2 ** 21 + 1), 'too-large', 1],
  ['keys:\n  - file: quorate.yaml', 'no-format', 2],
  ['keys:\n  - escaped:\n      a: \\n', 'escape', 3],
  ['users:\n  a: { password: { env: SET } }\n  b:\n    password: { env: UNSET }', 'no-variable', 4],
  ['users:\n  a:\n    roles: []', 'missing', 2],
  ['users:\n  a:\n    password: x\n    roles: [b]', 'no-role', 4],
  ['roles:\n  a:\n    - { from: b, to: a, access: read }', 'range', 3],
  ['security: password\nauth: false', 'auth-off', 2],
  ['tuning:\n  extraFlags:\n    - --max-txn-ops=9\n    - --listen-metrics-urls=unix://metrics', 'flag', 4],
  ['tuning: { extraFlags: [--enable-distributed-tracing] }', 'flag', 1],
  ['tuning: { extraFlags: [-peer-key-file=key.pem] }', 'flag', 1],
  [`keys: ${'['.repeat(3000)}`, 'too-deep', 1],
])('problem %# is named with its line', async (yaml, kind, line) => {
  expect(await read(yaml)).toMatchObject({ file: null, problems: [{ kind, line }] });
});

it('a comment does not change the digest, and a value does', async () => {
  const digest = async (yaml: string) => (await read(yaml)).file?.digest;
  const first = await digest('keys: { a: 1 }');
  expect(await digest('# why\nkeys:\n  a: "1"')).toBe(first);
  expect(await digest('keys: { a: 1.0 }')).not.toBe(first);
});

it('a saved file gives back any bytes', async () => {
  const pieces = [
    ...SPELLINGS,
    '<<',
    ' ',
    '\n',
    '\n\n',
    '\r',
    '\t',
    '\0',
    '\ufeff',
    '\u2028',
    '\x85',
    '#',
    ': ',
    '- ',
    '---',
    '...',
    '"',
    "'",
    '\\',
    '*',
    '!',
    '%',
  ];
  const texts = [
    ...pieces,
    ...pieces.flatMap((one) => pieces.map((other) => one + other + one)),
    'k'.repeat(2000),
  ];
  const all = [...texts.map((text) => Buffer.from(text)), Buffer.of(0xff, 0x5c, 0x20)];
  const cluster = {
    name: 'a',
    nodes: [{} as ClusterNode],
    version: '3.10.1',
    security: 'none',
    tuning: defaultTuning,
  } as const;
  const yaml = clusterYaml(
    { ...cluster, nodes: [...cluster.nodes] },
    null,
    all.map((key) => ({ key, value: key })),
  );
  expect(await keysOf(yaml, 'hex')).toEqual(
    new Map(all.map((bytes) => [bytes.toString('hex'), bytes.toString('hex')])),
  );
});
