import { toText } from '@shared/bytes';
import { expect, it } from 'vitest';
import { suggestedPrefixes } from './import-prefixes';

const bytes = (text: string) => new TextEncoder().encode(text);

it.each([
  ['a configuration file goes below the folder', 'yaml', null, 'db/', '/app/', '', '/app/'],
  ['a nested export of all keys goes back', 'yaml', null, '/app/', '', '', ''],
  ['an export goes back', 'quorate', '/app/', '/app/db/p', '', '/app/', '/app/'],
  ['an export of all keys goes back', 'quorate', '', '/app/', '', '', ''],
  ['an export moves to another folder', 'quorate', '/app/', '/app/db/p', '/copy/', '/app/', '/copy/'],
  ['keys that lie in the folder stay', 'csv', null, '/app/db/p', '/app/', '/app/', '/app/'],
  ['without a named prefix, the shared folder counts', 'csv', null, '/app/d', '', '/app/', '/app/'],
  ['relative keys go below the folder', 'consul', null, 'db/p', '/consul/', '', '/consul/'],
] as const)('%s', (_, format, prefix, common, folder, ...expected) => {
  const { from, to } = suggestedPrefixes(
    {
      source: { kind: 'file', file: { path: '/f', name: 'f' }, format, prefix: bytes('') },
      summary: {
        keys: 2,
        prefix: prefix === null ? null : bytes(prefix),
        common: bytes(common),
        first: [],
        skipped: 0,
        isPartial: false,
      },
    },
    bytes(folder),
    [bytes('/')],
  );
  expect([toText(from), toText(to)]).toEqual(expected);
});
