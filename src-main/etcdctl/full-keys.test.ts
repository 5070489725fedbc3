import { expect, test } from 'vitest';
import { shellLine } from '../base/etcdctl/shell-line';
import { withFullKeys } from './full-keys';

const namespace = Buffer.from('/app/');

test.each([
  [{ words: ['put'], args: ['a', 'b'] }, 'etcdctl put /app/a b'],
  [{ words: ['get'], flags: ['--prefix'], args: [''] }, 'etcdctl get --prefix /app/'],
  [{ words: ['del'], args: ['a', 'c'] }, 'etcdctl del /app/a /app/c'],
  [{ words: ['del'], flags: ['--from-key'], args: ['a'] }, 'etcdctl del /app/a /app0'],
  [{ words: ['watch'], args: ['a', '\0'] }, 'etcdctl watch /app/a /app0'],
  [{ words: ['lease', 'revoke'], args: ['1f'] }, 'etcdctl lease revoke 1f'],
])('a command names the keys as etcd stores them: %j', (command, line) => {
  expect(shellLine(withFullKeys(namespace, command)).line).toBe(line);
});

test('a transaction gets the namespace before its keys, and never before a value', () => {
  const stdin = 'val("a") = "b"\n\nput "a" "x\\"y"\ndel "a" "c"\nget --from-key "k"\n\n\n';
  expect(withFullKeys(namespace, { words: ['txn'], stdin }).stdin).toBe(
    'val("/app/a") = "b"\n\nput "/app/a" "x\\"y"\ndel "/app/a" "/app/c"\nget "/app/k" "/app0"\n\n\n',
  );
});
