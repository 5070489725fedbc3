import { escapedOf } from '@shared/escaped-text';
import { expect, it } from 'vitest';
import { problemsOf } from './validate';

const schema = {
  required: ['zip'],
  properties: {
    'db/port': { type: 'integer', maximum: 65_535 },
    zip: { type: 'string' },
    level: { enum: ['info'] },
    slow: { pattern: '^(a+)+$' },
  },
};
const config = new Map(
  Object.entries({
    $schema: escapedOf(JSON.stringify(schema)),
    'db/port': '5432',
    zip: '10115',
    level: 'wrong',
  }),
);
const blamed = (name: string, value: string | null) =>
  problemsOf(config, [{ name, value, modRevision: '0' }]).map((problem) => problem.name);

it.each([
  ['db/port', '80', []],
  ['db/port', '70000', ['db/port']],
  ['db/port', 'eighty', ['db/port']],
  ['zip', '12345', []],
  ['zip', null, ['']],
  ['level', 'still wrong', ['level']],
  ['$schema', null, []],
  ['$schema', '{"properties":{"zip":{"type":"boolean"}}}', ['zip']],
])('setting %s to %s is refused for %j', (name, value, names) => {
  expect(blamed(name, value)).toEqual(names);
});

it.each([
  ['$schema', '{'],
  ['$schema', '{"$ref":"#"}'],
  ['$schema', '{"$ref":"https://example.com/other"}'],
  ['slow', `${'a'.repeat(60)}b`],
])('setting %s to %s finds the schema unusable', (name, value) => {
  expect(() => blamed(name, value)).toThrow('SCHEMA_UNUSABLE');
});

it.each([
  [{ additionalProperties: { type: 'string' } }, true],
  [{ properties: { x: { type: ['string', 'null'] } } }, true],
  [
    {
      $schema: 'http://json-schema.org/draft-04/schema#',
      properties: { x: { type: 'integer', minimum: 0, exclusiveMinimum: true } },
    },
    true,
  ],
  [{ properties: { x: false } }, false],
  [{ properties: { x: { maximum: 0 } } }, false],
  [{ additionalProperties: false }, false],
])('whether %j allows x = 1 is %s', (rules, isAllowed) => {
  const problems = problemsOf(new Map([['$schema', JSON.stringify(rules)]]), [
    { name: 'x', value: '1', modRevision: '0' },
  ]);
  expect(problems.length === 0).toBe(isAllowed);
});

it('a wrong type inside a JSON setting is refused, although the schema would allow text there', () => {
  const rules = JSON.stringify({ properties: { db: { properties: { port: { type: 'integer' } } } } });
  const edits = [{ name: 'db', value: '{"port":"x"}', modRevision: '0' }];
  expect(problemsOf(new Map([['$schema', rules]]), edits)).toMatchObject([{ name: 'db' }]);
});

it.each([
  [{ properties: { x: { type: 'integer' } }, additionalProperties: false }, 'a', ['x', 'type', 'integer']],
  [{ properties: { x: { $ref: '#/$defs/p' } }, $defs: { p: { maximum: 9 } } }, '10', ['x', 'maximum', '9']],
  [{ properties: { x: { enum: ['a', 'b'] } } }, 'c', ['x', 'enum', 'a, b']],
  [{ properties: { x: { required: ['host'] } } }, '{}', ['x.host', 'required', '']],
  [{ properties: { x: { items: { minimum: 1 } } } }, '[1,0]', ['x.1', 'minimum', '1']],
  [{ properties: { x: { anyOf: [{ maximum: 1 }, { minimum: 9 }] } } }, '5', ['x', 'other', '']],
  [{ additionalProperties: false }, '1', ['x', 'forbidden', '']],
])('%j refuses x = %s with one rule', (rules, value, broken) => {
  const problems = problemsOf(new Map([['$schema', JSON.stringify(rules)]]), [
    { name: 'x', value, modRevision: '0' },
  ]);
  expect(problems.map(({ field, rule, limit }) => [field, rule, limit])).toEqual([broken]);
});
