import type { TreeRow } from '@shared/contract/keys';
import { expect, it, vi } from 'vitest';
import { marksAt } from './permission-marks';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);

const bytes = (text: string) => new TextEncoder().encode(text);
const PATHS = ['a/', 'a/b', 'a/c/', 'a/c/d', 'a/e', 'ab', 'z/', 'z/z'];

function rowOf(path: string): TreeRow {
  const parts = path.replace(/\/$/, '').split('/');
  return {
    kind: path.endsWith('/') ? 'folder' : 'key',
    path: bytes(path),
    label: bytes(parts.at(-1) ?? ''),
    depth: parts.length - 1,
    count: 1,
    expanded: true,
  };
}

it.each([
  ['a key marks that key', 'a/b', '', ['a/b']],
  ['a prefix marks its folder alone', 'a/', 'a0', ['a/']],
  ['a prefix within a name marks each row that begins with it', 'a', 'b', ['a/', 'ab']],
  ['a range marks the topmost rows inside it, and not its end', 'a/b', 'a/e', ['a/b', 'a/c/']],
  ['all keys marks the top rows', '\0', '\0', ['a/', 'ab', 'z/']],
])('a permission on %s', (_, key, end, marked) => {
  const marks = [{ role: 'r', access: 'read', key: bytes(key), rangeEnd: bytes(end) } as const];
  expect(PATHS.filter((path) => marksAt(marks, rowOf(path), [bytes('/')]).length > 0)).toEqual(marked);
});
