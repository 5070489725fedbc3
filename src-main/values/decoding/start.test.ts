import { expect, it } from 'vitest';
import { maskedValue } from '../../base/secrets/verdict';
import { startOf } from './start';

const FILLER = '{"id": 1, "on": true},\n'.repeat(4000);
const start = (content: string | Buffer, key = 'key') =>
  startOf(Buffer.from(key), Buffer.from(content), null);

it('only a large content has a start, which ends with a whole character', () => {
  expect(start('small')).toBeNull();
  expect(Buffer.from(start('€'.repeat(30_000))?.content ?? []).toString()).toBe('€'.repeat(1365));
  expect(start(Buffer.alloc(70_000, 0x80))?.content).toHaveLength(4096);
});

it('a secret far behind the start does not hold it back', () => {
  expect(start(`${FILLER}{"password": "hunter2"}`)).not.toBeNull();
});

it.each([
  ['a password', `{"password": "hunter2"}${FILLER}`, 'key'],
  ['the name of its key', FILLER, 'db/password'],
  ['the kind of a Secret at its end', `{"data": {"a": "b"}, "x": [${FILLER}], "kind": "Secret"}`, 'key'],
  ['a name far behind its value', `{"value": "${'a, '.repeat(30_000)}", "name": "PASSWORD"}`, 'key'],
  ['the same in YAML', `- value: ${'a, '.repeat(30_000)}\n  name: PASSWORD`, 'key'],
  ['a password late in base64', `a: ${Buffer.from(`${FILLER}password=hunter2`).toString('base64')}`, 'key'],
  ['a word late in binary bytes', Buffer.from(`${FILLER}\xff password`, 'latin1'), 'key'],
])('a content that is masked for %s has no start', (_, content, key) => {
  expect(maskedValue(Buffer.from(key), Buffer.from(content))).not.toBeNull();
  expect(start(content, key)).toBeNull();
});
