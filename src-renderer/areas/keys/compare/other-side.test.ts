import { expect, it } from 'vitest';
import { type OtherSide, sourceOf } from './other-side';

const bytes = (text: string) => new TextEncoder().encode(text);
const here = { kind: 'local', cluster: 'c1' } as const;
const there = { kind: 'local', cluster: 'c2' } as const;
const folder = { connection: here, prefix: bytes('/app/') };

it.each<[OtherSide, object]>([
  [{ kind: 'folder', connection: there, prefix: '/app/' }, { connection: there }],
  [{ kind: 'folder', connection: here, prefix: '/next/' }, { connection: here }],
  [
    { kind: 'revision', revision: ' 1,204' },
    { ...folder, revision: '1204' },
  ],
])('%j is a source', (other, source) => {
  expect(sourceOf(other, folder)).toMatchObject(source);
});

it.each<[OtherSide, string]>([
  [{ kind: 'folder', connection: here, prefix: '/app/' }, 'does not overlap'],
  [{ kind: 'folder', connection: here, prefix: '/' }, 'does not overlap'],
  [{ kind: 'folder', connection: there, prefix: '\\q' }, '\\q'],
  [{ kind: 'revision', revision: '0' }, 'Type a revision'],
  [{ kind: 'revision', revision: 'yesterday' }, 'Type a revision'],
  [{ kind: 'file', file: null, prefix: '' }, 'Choose a file'],
])('%j is refused', (other, reason) => {
  expect(sourceOf(other, folder)).toContain(reason);
});
