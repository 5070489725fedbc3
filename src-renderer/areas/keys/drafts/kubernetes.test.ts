import { expect, it } from 'vitest';
import { wordToOverwrite } from './kubernetes';

const bytes = (text: string) => Uint8Array.from(text, (char) => char.charCodeAt(0));

it.each([
  ['/registry/pods/default/web-0', 'k8s\0\x0a\xff', 'web-0'],
  ['/registry/secrets/default/token', 'k8s:enc:aescbc:', 'token'],
  ['/widgets/a', '{"apiVersion":"v1","metadata":{"uid":', 'a'],
  ['/widgets/', '\xd9\xd9\xf7\xa2JapiVersionHmetadataCuid', 'kubernetes'],
  ['compact_rev_key', '12', 'compact_rev_key'],
  ['/registry/app', '{"apiVersion":2}', null],
  ['/labels', 'k8s:app=x', null],
])('overwriting %s with the value %j needs the word %s', (key, value, word) => {
  expect(wordToOverwrite({ key: bytes(key), value: bytes(value) })).toBe(word);
});
