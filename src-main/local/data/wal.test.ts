import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { expect, it, onTestFinished } from 'vitest';
import { commitIn } from './wal';

/** A record as etcd frames it: its length, its fields, and padding up to eight bytes. */
function record(type: number, data: Uint8Array): Buffer {
  const fields = new BinaryWriter()
    .tag(1, WireType.Varint)
    .int64(type)
    .tag(2, WireType.Varint)
    .uint32(7)
    .tag(3, WireType.LengthDelimited)
    .bytes(data)
    .finish();
  const [head, padding] = [Buffer.alloc(8), -fields.length & 7];
  head.writeUInt32LE(fields.length);
  head.writeUInt8(padding && 0x80 | padding, 7);
  return Buffer.concat([head, fields, Buffer.alloc(padding)]);
}
const entry = (bytes: number) => record(2, Buffer.alloc(bytes, 3));
const state = (commit: number) =>
  record(
    3,
    new BinaryWriter().tag(1, WireType.Varint).uint64(2).tag(3, WireType.Varint).uint64(commit).finish(),
  );
const many = Array.from({ length: 30_000 }, (_, index) => [entry(index % 50), state(index + 1)]).flat();

it.each([
  ['many small records', many, 30_000n],
  ['an entry of a megabyte', [state(1), entry(2 ** 20), state(2)], 2n],
  ['unused room at its end', [state(1), Buffer.alloc(64), state(2)], 1n],
  ['a record that is cut off', [state(1), state(2).subarray(0, 12)], 1n],
  ['a damaged record', [state(1), Buffer.from(state(2)).fill(0xff, 8), state(3)], 1n],
  ['a length beyond its end', [state(1), Buffer.alloc(8, 0xff)], 1n],
  ['no state', [entry(5)], null],
])('the commit index is read from the newest file of a log with %s', async (_, records, commit) => {
  const log = mkdtempSync(join(tmpdir(), 'quorate-wal-'));
  onTestFinished(() => rmSync(log, { recursive: true }));
  writeFileSync(join(log, '0000000000000009-0000000000000000.wal'), state(99));
  writeFileSync(join(log, '000000000000000a-0000000000000064.wal'), Buffer.concat(records));
  expect(await commitIn(log)).toBe(commit);
});
