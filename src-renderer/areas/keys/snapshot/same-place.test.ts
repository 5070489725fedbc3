import { toText } from '@shared/bytes';
import { expect, test } from 'vitest';
import { samePlace } from './same-place';

const bytes = (text: string) => new TextEncoder().encode(text);

test.each([
  ['', '', 'key', '/app/a', ['/app/a', '/app/a']],
  ['/app/', '/app/', 'key', 'a', ['a', 'a']],
  ['', '/app/', 'key', '/app/a', ['/app/a', 'a']],
  ['/app/', '', 'key', 'a', ['a', '/app/a']],
  ['/app/', '', 'folder', '', ['', '/app/']],
  ['', '/app/', 'folder', '/app/', ['/app/', '']],
  ['', '/app/', 'folder', '/', ['/app/', '']],
  ['/a', '/app/', 'folder', '', ['pp/', '']],
  ['', '/app/', 'key', '/app/', null],
  ['', '/app/', 'key', '/a', null],
  ['', '/app/', 'folder', '/other/', null],
  ['/other/', '/app/', 'key', 'a', null],
])(
  'from the namespace "%s" to "%s", the %s "%s" keeps its place in etcd',
  (from, to, kind, path, expected) => {
    const found = samePlace(
      { path: bytes(path), isFolder: kind === 'folder' },
      { from: bytes(from), to: bytes(to) },
    );
    expect(found && [toText(found.source), toText(found.target)]).toEqual(expected);
  },
);
