import { create, toBinary } from '@bufbuild/protobuf';
import { FieldDescriptorProto_Type, FileDescriptorSetSchema } from '@bufbuild/protobuf/wkt';
import fc from 'fast-check';
import protobuf from 'protobufjs';
import { expect, it } from 'vitest';
import { EncodeError, TooLarge } from '../format/format';
import { compile } from '../schemas/compile';
import { message } from './message';

function bound(source: string, type: string) {
  const compiled = compile([{ name: 'a.proto', content: Buffer.from(source) }]);
  if ('why' in compiled) throw new Error(compiled.detail);
  const context = { message: { id: source, set: compiled.set, type } };
  const bytes = (hex: string) => Buffer.from(hex.replaceAll(' ', ''), 'hex');
  const shown = (hex: string) => message.decode(bytes(hex), context).toString();
  const saved = (json: string, before = '') =>
    message.encode(Buffer.from(json), bytes(before), context).toString('hex');
  return { shown, saved, data: (hex: string): unknown => JSON.parse(shown(hex)) };
}

const SOURCE = `syntax = "proto3"; package shop;
  message Item {
    string my_name = 1; int64 id = 2; repeated Item parts = 3; map<int32, Item> by_size = 4; repeated sint32 sizes = 5;
    oneof price { uint32 cents = 6; bool free = 7; }
    optional double weight = 8; Item box = 9; State state = 10;
    enum State { NEW = 0; USED = 1; }
  }`;
const { shown, saved, data } = bound(SOURCE, 'shop.Item');

it('what another library writes keeps its bytes in any order of fields, and is written so that it reads the same', () => {
  const Item = protobuf.parse(SOURCE).root.lookupType('shop.Item');
  const part = fc.record({ myName: fc.string({ unit: 'grapheme', minLength: 1 }) });
  const item = fc.record(
    {
      id: fc.bigInt(1n, 2n ** 63n - 1n).map(String),
      parts: fc.array(part),
      bySize: fc.dictionary(fc.integer().map(String), part),
      sizes: fc.array(fc.integer()),
      cents: fc.nat(),
      weight: fc.integer().map((n) => n / 7),
      box: part,
      state: fc.constant(1),
    },
    { requiredKeys: [] },
  );
  const shuffled = item.chain((each) => fc.shuffledSubarray(Object.entries(each)));
  const read = (hex: string) => Item.decode(Buffer.from(hex, 'hex')).toJSON();
  fc.assert(
    fc.property(shuffled, (fields) => {
      const hex = Buffer.concat(
        fields.map(([name, value]) => Item.encode(Item.fromObject({ [name]: value })).finish()),
      ).toString('hex');
      expect(saved(shown(hex), hex)).toBe(hex);
      expect(read(saved(shown(hex)))).toEqual(read(hex));
    }),
  );
});

it('an edit keeps the order, the zeros and the packing of everything else', () => {
  const stored = (name: string) => `3801280228044a0510000a01${name}5000`;
  expect(saved(shown(stored('61')).replace('"a"', '"b"'), stored('61'))).toBe(stored('62'));
});

it('an edit of one item keeps the bytes of the others, also a number that has outgrown the schema', () => {
  const stored = (name: string) => `1a0810003085808080101a030a01${name}`;
  expect(saved(shown(stored('61')).replace('"a"', '"b"'), stored('61'))).toBe(stored('62'));
});

it('unknown fields are shown, and move with their message', () => {
  const before = '1a02 7801 1a02 7802';
  expect(data(before)).toEqual({ parts: [{ $unknown: 'eAE=' }, { $unknown: 'eAI=' }] });
  expect(saved('{"parts": [{"id": 5, "$unknown": "eAI="}]}', before)).toBe('1a0410057802');
});

it('removing the member of a oneof does not bring back one that it overrode', () => {
  expect(saved('{}', '3005 3801')).toBe('');
});

it('a long integer needs no quotes to stay exact', () => {
  expect(data(saved('{"id": 9007199254740993.0}'))).toEqual({ id: '9007199254740993' });
  expect(data(saved('{"id": 9007199254740993, "my_name": "9007199254740993"}'))).toEqual({
    id: '9007199254740993',
    myName: '9007199254740993',
  });
});

it.each([
  ['{"nam": 1}', 'nam'],
  ['{"cents": -1}', 'cents'],
  ['{"state": "OLD"}', 'OLD'],
  ['{,', 'position 1'],
])('%s is refused', (json, named) => {
  expect(() => saved(json)).toThrow(EncodeError);
  expect(() => saved(json)).toThrow(named);
});

it.each([
  ['"b": "hello world"', '"b": "-_8"'],
  ['"list": ["AA==", "A A"]', '"list": ["AA==", "+/8=", ""]'],
  ['"boxed": "hello world"', '"boxed": "aGk="'],
  ['"times": {"a": "2027-02-30T00:00:00Z"}', '"times": {"a": "2028-02-29T00:00:00.5+01:00"}'],
  ['"my_wait": "1s500ms"', '"my_wait": "1.5s"'],
  ['"id": ""', '"id": "0"'],
  ['"any": {"@type": "x/M", "$unknown": "eAE="}', '"any": {"@type": "x/M"}, "$unknown": "eAE="'],
  ['"any": {"@type": "x/M", "b": "a b"}', '"any": {"@type": "x/M", "b": "aGk="}'],
])('%s is not saved as something else', (wrong, right) => {
  const imports = ['timestamp', 'duration', 'wrappers', 'any'].map(
    (name) => `import "google/protobuf/${name}.proto";`,
  );
  const strict = bound(
    `syntax = "proto3"; ${imports.join('')} message M {
      bytes b = 1; repeated bytes list = 2; google.protobuf.BytesValue boxed = 3; int64 id = 4; google.protobuf.Any any = 5;
      map<string, google.protobuf.Timestamp> times = 6; google.protobuf.Duration my_wait = 7;
    }`,
    'M',
  );
  expect(() => strict.saved(`{${wrong}}`)).toThrow(EncodeError);
  expect(() => strict.saved(`{${right}}`)).not.toThrow();
});

it.each(['', 'same'])('fields whose name for JSON is %j are all shown', (jsonName) => {
  const field = ['a', 'b'].map((name, at) => ({
    name,
    jsonName,
    number: at + 1,
    type: FieldDescriptorProto_Type.BOOL,
  }));
  const files = create(FileDescriptorSetSchema, {
    file: [{ name: 'a.proto', messageType: [{ name: 'M', field }] }],
  });
  const context = { message: { id: jsonName, set: toBinary(FileDescriptorSetSchema, files), type: 'M' } };
  expect(JSON.parse(message.decode(Buffer.from('08011001', 'hex'), context).toString())).toEqual({
    a: true,
    b: true,
  });
});

it('proto2 has groups, extensions, stored zeros and lists that are not packed', () => {
  const old = bound(
    'message M { required int32 a = 1; repeated int32 b = 2; optional group G = 3 { optional int32 c = 1; } extensions 15; } extend M { optional int32 e = 15; }',
    'M',
  );
  const stored = '0800100110021b08071c7801';
  expect(old.data(stored)).toEqual({ a: 0, b: [1, 2], g: { c: 7 }, $unknown: 'eAE=' });
  expect(old.saved(old.shown(stored), '0801')).toBe(stored);
});

it('the well-known types need no files, and have their own JSON', () => {
  const imports = ['timestamp', 'struct', 'wrappers', 'any']
    .map((name) => `import "google/protobuf/${name}.proto";`)
    .join('');
  const known = bound(
    `edition = "2023"; ${imports} message M { google.protobuf.Timestamp at = 1; google.protobuf.Struct s = 2; google.protobuf.BoolValue b = 3; google.protobuf.Any any = 4; }`,
    'M',
  );
  const json = {
    at: '2025-01-02T03:04:05Z',
    s: { a: [1, null, 'x'] },
    b: false,
    any: { '@type': 'type.googleapis.com/M', b: true },
  };
  expect(known.data(known.saved(JSON.stringify(json)))).toEqual(json);
});

it.each([
  ['a field', `message I { bool ${'b'.repeat(1e6)} = 1; }`, '0a020801'],
  ['the value of an enum', `enum I { ${'A'.repeat(1e6)} = 0; }`, '0800'],
])('a long name of %s that repeats is too large before its text fills the memory', (_, item, hex) => {
  const long = bound(`syntax = "proto3"; message M { repeated I i = 1; } ${item}`, 'M');
  // No string can be that long, so writing it fails with another error.
  expect(() => long.shown(hex.repeat(600))).toThrow(TooLarge);
});
