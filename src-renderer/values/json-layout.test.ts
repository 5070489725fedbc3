import fc from 'fast-check';
import { expect, it } from 'vitest';
import { inLayoutOf } from './json-layout';
import { formatJson } from './json-text';

function view(json: string): string {
  const formatted = formatJson(json);
  if (!formatted.ok) throw new Error(`not JSON: ${json}`);
  return formatted.text;
}

it.each([
  ['a number', '{"a":1,"b":[1,2]}', '{"a":7,"b":[1,2]}'],
  ['a number among odd blanks', ' { "a" :1,"b":  [1 ,2]}\n', ' { "a" :1,"b":  [1 ,3]}\n'],
  ['a number beside a long one', '{"id":7252327498286490579,"n":1.0}', '{"id":7252327498286490579,"n":2.0}'],
  ['a new field', '{"a":1}', '{"a":1,"b":{"c":[1,2]}}'],
  ['a new field, with spaces', '{"a": 1}', '{"a": 1, "b": {"c": [1, 2]}}'],
  ['a new first field', '{"a": 1, "b": 2}', '{"z": 0, "a": 1, "b": 2}'],
  ['a deleted first field', '{"a": 1, "b": 2}', '{"b": 2}'],
  ['a renamed field', '{"a":1,\n "b":[1, 2]}', '{"a":1,\n "c":[1, 2]}'],
  ['a name that is there twice', '{"a":1, "a":2,"b":3}', '{"a":1, "a":2,"b":4}'],
  ['an item of an inline array', '{\n    "a": [1, 2]\n}', '{\n    "a": [1, 2, 3]\n}'],
  ['a row of a table', '[\n  {"a":1},\n  {"a":2}\n]', '[\n  {"a":0},\n  {"a":1},\n  {"a":2}\n]'],
  [
    'an object with tabs and CRLF',
    '{\r\n\t"a": 1\r\n}\r\n',
    '{\r\n\t"a": 1,\r\n\t"b": {\r\n\t\t"c": 2\r\n\t}\r\n}\r\n',
  ],
])('an edit of %s in the formatted view changes nothing else', (_, stored, wanted) => {
  expect(inLayoutOf(stored, view(wanted))).toBe(wanted);
});

it.each(['{\n  "a": 1,\n}', 'two words', `${'['.repeat(50_000)}${']'.repeat(50_000)}`])(
  'a text that has no tree stays as it was typed (%#)',
  (text) => {
    expect(inLayoutOf('{"a":1}', text)).toBe(text);
  },
);

it('the data is always that of the edit', () => {
  const json = fc
    .tuple(fc.jsonValue(), fc.constantFrom(0, 4, '\t'))
    .map(([data, by]) => JSON.stringify(data, null, by));
  fc.assert(
    fc.property(json, json, (stored, edit) => {
      expect(inLayoutOf(stored, view(stored))).toBe(stored);
      expect(view(inLayoutOf(stored, view(edit)))).toBe(view(edit));
    }),
    { seed: 1 },
  );
});
