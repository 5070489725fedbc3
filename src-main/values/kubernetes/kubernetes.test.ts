import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { TooLarge } from '../format/format';
import { NOTHING, recordOf } from '../protobuf/wire';
import { encrypted } from './encrypted';
import { kubernetes } from './kubernetes';
import { readMessage } from './read';
import { samplesOf } from './samples.fixture';
import { type Tree, toJson } from './tree';
import { fromYaml } from './yaml';

const field = (number: number, ...parts: (string | Buffer)[]) =>
  recordOf(number, Buffer.concat(parts.map((part) => Buffer.from(part))));
const object = (apiVersion: string, kind: string, ...fields: Buffer[]) =>
  Buffer.concat([
    Buffer.from('k8s\0'),
    field(1, field(1, apiVersion), field(2, kind)),
    field(2, ...fields),
    field(3),
    field(4),
  ]);
const shown = (value: Buffer) => kubernetes.decode(value).toString();
const saved = (yaml: string, before: Buffer) => kubernetes.encode(Buffer.from(yaml), before);
const newest = samplesOf('v0.37.2');

describe('the samples of k8s.io/api', () => {
  it('of 1.37 read as their YAML, letter for letter', () => {
    expect(newest.length).toBeGreaterThan(180);
    for (const { name, stored, yaml } of newest) expect.soft(shown(stored), name).toBe(yaml);
  });

  it('of 1.37 get the bytes that Go writes from their YAML alone', () => {
    const differing = newest.filter(({ stored, yaml }) => {
      const { apiVersion, kind } = kubernetes.fact(stored);
      return !saved(yaml, object(apiVersion, kind)).equals(stored);
    });
    expect(differing.map(({ name }) => name)).toEqual([]);
  });

  it('of 1.20 say what their YAML says, and keep their bytes', { tags: ['long'] }, () => {
    // Releases differ in which empty fields they show.
    const filled = (tree: Tree): Tree => {
      if (Array.isArray(tree)) return tree.map(filled);
      return tree instanceof Map
        ? new Map([...tree].flatMap(([key, each]) => (each ? [[key, filled(each)]] : [])))
        : tree;
    };
    const samples = samplesOf('v0.20.15');
    expect(samples.length).toBeGreaterThan(130);
    for (const { name, stored, yaml } of samples) {
      const text = shown(stored);
      expect.soft(filled(fromYaml(text).tree), name).toEqual(filled(fromYaml(yaml).tree));
      expect(saved(text, stored).equals(stored), name).toBe(true);
    }
  });

  it('take an edit of any string, and have their old bytes when it is undone', { tags: ['long'] }, () => {
    const small = newest.filter(({ yaml }) => yaml.length < 6000 && /: \w+Value$/m.test(yaml));
    fc.assert(
      fc.property(
        fc.constantFrom(...small),
        fc.nat(),
        fc.string({ unit: 'binary', minLength: 1, maxLength: 200 }),
        ({ stored, yaml }, choice, text) => {
          const strings = /(?<=: )\w+Value$/gm;
          let left = choice % [...yaml.matchAll(strings)].length;
          const edit = yaml.replace(strings, (old) => (left-- === 0 ? JSON.stringify(text) : old));
          const edited = saved(edit, stored);
          expect(toJson(fromYaml(shown(edited)).tree)).toBe(toJson(fromYaml(edit).tree));
          expect(saved(yaml, edited).equals(stored)).toBe(true);
        },
      ),
    );
  });
});

describe('an edit', () => {
  const container = (name: string, ...more: Buffer[]) => field(2, field(1, name), field(5), ...more);
  const pod = (...spec: Buffer[]) =>
    object('v1', 'Pod', field(1, field(1, 'web'), field(2), field(8)), field(2, ...spec));

  it('keeps the zeros that are not shown, and strings that are not UTF-8', () => {
    const image = field(2, Buffer.of(0xff));
    const before = pod(container('one', image));
    expect(saved(shown(before).replace('one', 'other'), before)).toEqual(pod(container('other', image)));
  });

  it('keeps the fields of a newer release with their item, when another is removed and this one changes', () => {
    const before = pod(container('one', field(900, 'a')), container('two', field(901, 'b')));
    const edit = shown(before)
      .replace(/ {2}- \$unknown.*\n.*one\n/, '')
      .replace('two', 'last');
    expect(saved(edit, before)).toEqual(pod(container('last', field(901, 'b'))));
  });

  it('keeps the unknown fields of an inlined message apart from those of its parent', () => {
    const withVolume = (name: string) =>
      pod(field(1, field(1, name), field(2, field(900, 'a')), field(900, 'b')));
    expect(saved(shown(withVolume('one')).replace('one', 'two'), withVolume('one'))).toEqual(
      withVolume('two'),
    );
  });

  it.each([
    ['spec: {containers: [{imag: a}]}', 'imag', '.spec.containers[0].imag'],
    ['spec: {containers: [null]}', 'null', '.spec.containers[0]: core.v1.Container'],
    ['spec: {containers: a}', 'containers', '.spec.containers: []core.v1.Container'],
    ['spec: {priority: 2147483648}', 'priority', '.spec.priority: int32'],
    ['spec: {overhead: {memory: 1GB}}', 'memory', '.spec.overhead.memory: api.resource.Quantity'],
    ['metadata: {labels: {ready: yes}}', 'ready', '.metadata.labels.ready: string'],
    ['status: {startTime: 2025-02-30T00:00:00Z}', 'startTime', '.status.startTime: meta.v1.Time'],
    ['$unknown: CgA=', '$unknown', '.$unknown'],
  ])('is refused for %s', (line, place, field) => {
    const [detail, expected = null] = field.split(': ');
    const yaml = `apiVersion: v1\nkind: Pod\n${line}`;
    expect(() => saved(yaml, pod())).toThrow(
      expect.objectContaining({ at: yaml.indexOf(place), detail, expected }),
    );
  });

  it('cannot change the kind, or put plain text into a Secret', () => {
    const yaml = 'apiVersion: v1\nkind: Secret\ndata: {a: hunter2}';
    expect(() => saved(yaml, pod())).toThrow(expect.objectContaining({ detail: '.kind', expected: 'Pod' }));
    expect(() => saved(yaml, object('v1', 'Secret'))).toThrow(
      expect.objectContaining({ detail: '.data.a', expected: 'base64' }),
    );
  });
});

it('a kind that is not built in shows its envelope and its raw fields, and cannot be saved', () => {
  const value = object('apps.example.com/v1', 'Deployment', field(1, field(1, 'web'), field(3, 'shop')));
  expect(shown(value)).toBe(
    'apiVersion: apps.example.com/v1\nkind: Deployment\nraw: |\n  1 {\n    1: "web"\n    3: "shop"\n  }\n',
  );
  expect(kubernetes.fact(value)).toMatchObject({
    kind: 'Deployment',
    namespace: 'shop',
    name: 'web',
    uid: '',
  });
  expect(() => saved(shown(value), value)).toThrow('.kind');
});

it('a type that contains itself is read only to a depth', () => {
  const nested = Array.from({ length: 200 }).reduce<Buffer>((inner) => field(28, inner), NOTHING);
  expect(() => readMessage('apiextensions.v1.JSONSchemaProps', nested)).toThrow(TooLarge);
});

it('an encrypted value names its provider and its key', () => {
  const value = Buffer.from('k8s:enc:kms:v2:vault:\xff:\0', 'latin1');
  expect(encrypted.fact(value)).toEqual({ is: 'encrypted', provider: 'kms', keyName: 'vault' });
  expect(encrypted.decode(value).toString()).toBe(
    'encryptedBytes: 3\nkey: vault\nprovider: kms\nversion: v2\n',
  );
  expect([value, value.subarray(0, 16)].map(encrypted.detect)).toEqual(['certain', null]);
});
