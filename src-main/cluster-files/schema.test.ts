import { readFileSync } from 'node:fs';
import { type Schema, Validator } from '@cfworker/json-schema';
import { type ConversionConfig, type JsonSchema, toJsonSchema } from '@valibot/to-json-schema';
import { format, resolveConfig } from 'prettier';
import type * as v from 'valibot';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { parseClusterFile } from './parse';
import { clusterFileSchema } from './schema';

const FILE = 'quorate.schema.json';

function jsonSchemaText(): string {
  const config: ConversionConfig = {
    typeMode: 'output',
    // What JSON Schema cannot say, such as trimming, is left to Quorate's own check.
    errorMode: 'ignore',
    overrideAction: ({ valibotAction, jsonSchema }) =>
      valibotAction.type === 'regex' && jsonSchema.pattern?.includes('\\p')
        ? { ...jsonSchema, pattern: undefined }
        : undefined,
    overrideSchema: ({ valibotSchema }) => {
      if (valibotSchema.type !== 'map') return undefined;
      const { value } = valibotSchema as v.MapSchema<v.GenericSchema, v.GenericSchema, undefined>;
      return { type: 'object', additionalProperties: convert(value) };
    },
  };
  // An override cannot add definitions, and the schemas are not recursive, so each reference is replaced by its target.
  function convert(schema: v.GenericSchema): JsonSchema {
    const { $schema: _, $defs = {}, ...converted } = toJsonSchema(schema, config);
    const inlined = (_name: string, part: JsonSchema | undefined): unknown =>
      part?.$ref
        ? { ...($defs[part.$ref.replace('#/$defs/', '')] as JsonSchema), ...part, $ref: undefined }
        : part;
    return JSON.parse(JSON.stringify(converted, inlined)) as JsonSchema;
  }
  const schema = {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title: 'A cluster file of Quorate',
    ...convert(clusterFileSchema),
  };
  // An editor reads `007` as a number and an empty field as null, where Quorate reads text.
  return JSON.stringify(schema, function (this: JsonSchema, name, value: unknown) {
    if (name !== 'type' || this.enum) return value;
    if (value === 'string') return ['string', 'number', 'boolean', 'null'];
    return value === 'object' || value === 'array' ? [value, 'null'] : value;
  });
}

const examples = ['docs/reference/cluster-file.md', 'docs/guide/local-clusters.md'].flatMap((page) =>
  [...readFileSync(page, 'utf8').matchAll(/```yaml\n(.*?)```/gs)].map(([, yaml = '']) => yaml),
);
const isValid = (yaml: string) =>
  new Validator(JSON.parse(jsonSchemaText()) as Schema, '7').validate(parse(yaml)).valid;

it('the JSON Schema is current (run this file with --update to write it)', async () => {
  const text = await format(jsonSchemaText(), { ...(await resolveConfig(FILE)), filepath: FILE });
  await expect(text).toMatchFileSnapshot(`../../${FILE}`);
});

it('Quorate and the JSON Schema accept the examples of the docs', () => {
  expect(examples.length).toBeGreaterThan(5);
  for (const yaml of examples) {
    expect(parseClusterFile(yaml).problems, yaml).toEqual([]);
    expect(isValid(yaml), yaml).toBe(true);
  }
});

it.each([
  'node: 3',
  'nodes: 10',
  'security: on',
  'keys: { a: { b: c } }',
  'users: { a: { password: { run: x } } }',
  'roles: { a: [{ key: k }] }',
])('both refuse "%s"', (yaml) => {
  expect(parseClusterFile(yaml).written).toBeNull();
  expect(isValid(yaml)).toBe(false);
});
