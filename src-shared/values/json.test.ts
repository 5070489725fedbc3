import { expect, it, onTestFinished, vi } from 'vitest';
import { canaryOf, propertiesOf, typeOf } from '../patterns/config';
import { isJson, jsonOf } from './json';
import { maskSecrets } from './secrets';

it.each([
  '"12"',
  '["1","007","1\\u0032",12,"12345678901",null]',
  '{"1" :"2","a":{"3":["4"]}}',
  '{"__proto__":"1"}',
  '["a\\"12","\\\\","3"]',
])('%s is read as JSON.parse reads it', (text) => {
  expect(JSON.stringify(jsonOf(text))).toBe(JSON.stringify(JSON.parse(text)));
  expect(isJson(text)).toBe(true);
});

it.each(['', '["a"12"]', '["1"', '{"1"}'])('%j is not JSON', (text) => {
  expect([jsonOf(text), isJson(text)]).toEqual([undefined, false]);
});

it('refuses a name that is hashed by its length, but no such value', () => {
  const long = 'x'.repeat(16_384);
  const objects = [{ '"': 1, [long]: 1 }, { [long.slice(1)]: 1 }, { '"': long }];
  expect(objects.map((each) => isJson(JSON.stringify(each)))).toEqual([false, true, true]);
});

it('reads any depth', () => {
  let part = jsonOf(`${'['.repeat(50_000)}"1"${']'.repeat(50_000)}`);
  while (Array.isArray(part)) part = part[0];
  expect(part).toBe('1');
});

it('no string of digits in a Secret, a schema, a trial or a setting reaches the parser', () => {
  const text = '{"kind":"Secret","data":{"a":"aHVudGVy"},"b":["12","1\\u0032"]}';
  const escaped = text.replace('\\', '\\\\');
  const parse = vi.spyOn(JSON, 'parse');
  onTestFinished(() => parse.mockRestore());
  expect(maskSecrets(text)).not.toContain('aHVudGVy');
  expect([propertiesOf(escaped).size, canaryOf(escaped), typeOf(text)]).toEqual([0, null, 'json']);
  expect(parse.mock.calls.length).toBeGreaterThanOrEqual(4);
  expect(parse.mock.calls.filter(([given]) => given.includes('"1'))).toEqual([]);
});
