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

/** What an editor shows, by the name of a field. */
const DESCRIPTIONS: Readonly<Record<string, string>> = {
  heartbeatMs: 'The time between heartbeats, in milliseconds. Default: 100.',
  electionMs: 'The election timeout, at least five heartbeats. Default: 1000.',
  quotaBytes: 'The size limit of the database. Default: 2 GiB.',
  snapshotCount: 'Transactions between Raft snapshots.',
  autoCompaction: 'Compacts by age or by revisions.',
  extraFlags: 'Other flags of etcd, each as --name=value.',
  prefix:
    'In a permission: all keys that begin with this. Beside a file: what is put before each of its keys.',
  format: 'Default: recognised from the name and the content.',
  password: 'The password, or { env: NAME } to take it from an environment variable.',
  roles: 'At the top: the permissions of each role. In a user: the names of its roles.',
  key: 'One key.',
  from: 'The first key of a range.',
  to: 'The first key after the range. Default: the range has no end.',
  $schema: 'The JSON Schema, for editors.',
  name: 'The name of the cluster. Default: the name of the folder.',
  nodes: 'How many nodes. Default: 3.',
  etcd: 'The version of etcd, such as 3.6 or 3.6.5. Default: the one that Quorate prefers.',
  security: 'What protects the client ports. Default: none.',
  auth: 'Whether authentication is on. Default: on if there are users.',
  tuning: 'Settings of etcd.',
  keys: 'A map of key to value, a file to import, or a list of both.',
  users: 'The users, by name.',
  file: 'A file to import, relative to this one.',
  values: 'A map of key to value.',
  escaped: 'A map of key to value, in which \\xNN is a byte.',
};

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
    const { $defs = {}, ...converted } = toJsonSchema(schema, config);
    delete converted.$schema;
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
    if (name === 'properties')
      return Object.fromEntries(
        Object.entries(value as Record<string, object>).map(([field, part]) => [
          field,
          { description: DESCRIPTIONS[field], ...part },
        ]),
      );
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
