import { toText } from '@shared/bytes';
import { expect, it } from 'vitest';
import { readPlace } from './place';

const read = (typed: string) => readPlace(typed, (path) => path === '/tmp/dump');

it.each([
  ['/app/', null, '/app/', undefined],
  ['', null, '', undefined],
  ['/a:b@c', null, '/a:b@c', undefined],
  ['production:/app/@120', 'production', '/app/', '120'],
  ['production:/app.json', 'production', '/app.json', undefined],
  [':user:1', null, 'user:1', undefined],
  [':/tmp/dump', null, '/tmp/dump', undefined],
  ['/mail\\x4012', null, '/mail@12', undefined],
])('%j is a prefix', (typed, cluster, prefix, revision) => {
  const place = read(typed);
  expect(place.kind === 'prefix' && [place.cluster, toText(place.prefix), place.revision]).toEqual([
    cluster,
    prefix,
    revision,
  ]);
});

it.each(['-', 'app.jsonl', '/tmp/App.YML', '.env', './dump', '../a:b', 'C:\\dump'])(
  '%j is a file',
  (path) => {
    expect(read(path)).toEqual({ kind: 'file', path });
  },
);

it('a prefix that also names a file must say which it is', () => {
  expect(() => read('/tmp/dump')).toThrow('could be a prefix or the file');
  expect(read('file:/tmp/dump')).toEqual({ kind: 'file', path: '/tmp/dump' });
});

it.each([
  ['/a@0', 'is not a revision'],
  ['/a\\n', 'is not an escape'],
])('%j is refused', (typed, why) => {
  expect(() => read(typed)).toThrow(why);
});
