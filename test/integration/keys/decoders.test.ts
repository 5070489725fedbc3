import { createCipheriv } from 'node:crypto';
import { formatName } from '@shared/contract/values';
import { expect, it, onTestFinished } from 'vitest';
import { fieldKeys } from '../../../src-main/keys/sample/field';
import { samples } from '../../../src-main/values/decoding/samples.fixture';
import { stepBy } from '../../../src-main/values/decoding/steps';
import { formats } from '../../../src-main/values/decoding/table';
import { textOf } from '../../../src-main/values/format/preview';
import { compile } from '../../../src-main/values/schemas/compile';
import { scaled } from '../../support/matrix';

const INPUTS = scaled(20_000, 1_000_000);

/** The same random bytes in every run. */
const stream = createCipheriv('aes-128-ctr', Buffer.alloc(16), Buffer.alloc(16));
const random = (length: number) => stream.update(Buffer.alloc(length));

const SOURCE = `syntax = "proto3"; import "google/protobuf/any.proto"; import "google/protobuf/timestamp.proto";
  message Item {
    string name = 1; int64 id = 2; repeated Item parts = 3; map<int32, Item> by_size = 4; repeated sint32 sizes = 5;
    oneof price { uint32 cents = 6; bool free = 7; }
    google.protobuf.Any extra = 8; google.protobuf.Timestamp made = 9;
  }`;
const schema = compile([{ name: 'item.proto', content: Buffer.from(SOURCE) }]);
if ('why' in schema) throw new Error(schema.detail);
const context = { message: { id: 'item', set: schema.set, type: 'Item' } };
/** Has each kind of field, and an unknown one. */
const item = Buffer.from(
  '0a016110071a02100122060801120210022a0201023005420b0a052f4974656d120210034a0208017801',
  'hex',
);

const binary = fieldKeys.map(({ value }) => Buffer.from(value)).filter((value) => textOf(value) === null);
const seeds = [item, ...Object.values(samples), ...binary.filter(({ length }) => length < 200)];

/** Random bytes, or a sample with a byte changed, cut off, with a part repeated, or with a random end. */
function nextInput(): Buffer {
  const [how = 0, which = 0, where = 0, what = 0] = random(4);
  const seed = seeds[which % seeds.length] ?? Buffer.alloc(1);
  const at = where % seed.length;
  const ends = [
    () => Buffer.concat([Buffer.of(what), seed.subarray(at + 1)]),
    () => Buffer.alloc(0),
    () => seed.subarray(what % seed.length),
    () => random(what % 32),
  ];
  const end = ends[how % (2 * ends.length)];
  return end ? Buffer.concat([seed.subarray(0, at), end()]) : random(what % 64);
}

it('every decoder ends on random and mutated inputs, and reads some of them', { timeout: 600_000 }, () => {
  const { stackTraceLimit } = Error;
  onTestFinished(() => void (Error.stackTraceLimit = stackTraceLimit));
  // As in their thread.
  Error.stackTraceLimit = 0;
  const reached = new Set<string>();
  for (let count = 0; count < INPUTS; count++) {
    const input = nextInput();
    for (const name of formatName.options) {
      // `unwrap` calls `detect` outside a try, so it must never throw.
      if (formats[name].detect(input, context) && 'to' in stepBy(name, input, context)) reached.add(name);
    }
  }
  expect(stepBy('message', item, context)).toHaveProperty('to');
  expect(formatName.options.filter((name) => !reached.has(name))).toEqual([]);
});
