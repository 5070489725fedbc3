import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { operation } from '../base/etcdctl/txn-text';
import { masked } from './masked';

it.each([
  ['a URL', 'k', Buffer.from('{"db": "postgres://u:hunter2@h/db"}')],
  ['a Secret in protobuf', 'k', Buffer.from('k8s\x00\x0a\x0c\x0a\x02v1\x12\x06Secret hunter2')],
  ['a field in gzip', 'k', gzipSync('token: hunter2')],
  [
    'a long Secret whose kind comes last',
    'k',
    Buffer.from(`data:\n  a: ${'b'.repeat(70_000)}\nkind: Secret`),
  ],
  ['the value of a key that is named like a secret', '/db/password', Buffer.from('hunter2')],
])('a put and a transaction hide %s', (_, key, value) => {
  const args = [Buffer.from(key), value];
  expect(masked({ words: ['put'], args }).args).toEqual([args[0], '••••••••']);
  expect(masked({ words: ['txn'], stdin: `\n${operation('put', [], args)}\n` }).stdin).toBe(
    `\nput "${key}" "••••••••"\n`,
  );
});

it('the end of a range is no value', () => {
  const args = ['/db/password', '/db/q'];
  expect(masked({ words: ['get'], args }).args).toEqual(args);
});
