import { mkdtempSync, readSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { allBoltEntries, boltEntries, checksumOf, readBolt } from './bolt';
import { circle, database, fileOf, meta, PAGE, withLarge } from './bolt-pages.fixture';

vi.mock('node:fs', { spy: true });

let folder: string;
let file: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-test-bolt-'));
  file = join(folder, 'db');
});
afterEach(() => rmSync(folder, { recursive: true }));

it('a value is read as the latest transaction left it', () => {
  writeFileSync(file, database());
  expect(readBolt(file, 'cluster', 'clusterVersion')?.toString()).toBe('3.6.0');
  expect(readBolt(file, 'cluster', 'none')).toBeNull();
  expect(readBolt(file, 'meta', 'storageVersion')).toBeNull();
});

it('pages that lead in a circle are not read for ever', () => {
  writeFileSync(
    file,
    withLarge((more) => circle(3n, more)),
  );
  for (const read of [() => readBolt(file, 'key', 'any'), () => [...boltEntries(file, 'key')]]) {
    const reads = vi.mocked(readSync).mockClear().mock;
    expect(read).toThrow();
    // Each page is half of the file, so a few of them are already too much.
    expect(reads.calls.length).toBeLessThan(20);
  }
});

it('a branch that claims to be empty is damaged, because etcd follows it all the same', () => {
  writeFileSync(
    file,
    withLarge(() => circle(3n).fill(0, 10, 12)),
  );
  expect(() => [...boltEntries(file, 'key')]).toThrow();
});

it.each([
  ['its checksum is wrong', (whole: Buffer) => whole.fill(0, PAGE + 72, PAGE + 80)],
  ['it is of another format', (whole: Buffer) => meta(8n, 2n, 3).copy(whole, PAGE)],
  ['it is of the same transaction', (whole: Buffer) => meta(7n, 2n).copy(whole, PAGE)],
])('the second meta page does not count when %s, as for etcd', (_, damage) => {
  const damaged = database();
  damage(damaged);
  writeFileSync(file, damaged);
  expect(readBolt(file, 'cluster', 'clusterVersion')).toBeNull();
});

/** Where `database` has the page that is inside its bucket. */
const INLINE = 2 * PAGE + 32 + 'cluster'.length + 16;

it.each<[string, (whole: Buffer) => unknown]>([
  ['a branch inside a bucket’s value', (whole) => circle(0n).copy(whole, INLINE)],
  ['a bucket inside a bucket', (whole) => whole.writeUInt32LE(1, INLINE + 16)],
  ['a page inside a value that has an ID', (whole) => whole.writeBigUInt64LE(5n, INLINE)],
  ['a value that ends outside its page', (whole) => whole.writeUInt32LE(PAGE, INLINE + 28)],
  [
    'a branch whose key ends outside its page',
    (whole) => {
      circle(2n)
        .fill(0xff, 20, 24)
        .copy(whole, 5 * PAGE);
      whole.writeBigUInt64LE(5n, PAGE + 32);
    },
  ],
  [
    'a freelist of billions of pages',
    (whole) => {
      whole.writeUInt32LE(0xfffffff0, 5 * PAGE + 12);
      whole.writeBigUInt64LE(5n, PAGE + 48);
    },
  ],
  ['a page with the ID of another', (whole) => whole.writeBigUInt64LE(3n, 2 * PAGE)],
  ['a page beyond the last one in use', (whole) => whole.writeBigUInt64LE(2n, PAGE + 56)],
  ['more pages than its file', (whole) => whole.writeBigUInt64LE(2n ** 33n, PAGE + 56)],
  [
    'two page sizes',
    (whole) => {
      whole.copy(whole, 4 * PAGE, 2 * PAGE, 3 * PAGE);
      whole.writeUInt32LE(2 * PAGE, PAGE + 24);
    },
  ],
])('a database with %s is damaged', (_, damage) => {
  const whole = Buffer.concat([database()], 8 * PAGE);
  writeFileSync(file, whole);
  expect([...allBoltEntries(file)]).toHaveLength(2);
  damage(whole);
  whole.writeBigUInt64LE(5n, 5 * PAGE);
  whole.writeBigUInt64LE(checksumOf(whole.subarray(PAGE)), PAGE + 72);
  writeFileSync(file, whole);
  expect(() => [...allBoltEntries(file)]).toThrow();
});

it('a database whose first meta page is torn is read by its second one', () => {
  writeFileSync(file, database().fill(0, 40, 80));
  expect(readBolt(file, 'cluster', 'clusterVersion')?.toString()).toBe('3.6.0');
});

it('a branch must not mislead, and a page in use must not be free', () => {
  const read = (separator: string, free: bigint) => {
    const branch = Buffer.concat([circle(2n), Buffer.from(separator)]);
    branch.writeUInt32LE(separator.length, 20);
    const freelist = Buffer.alloc(24);
    freelist.writeUInt16LE(1, 10);
    freelist.writeBigUInt64LE(free, 16);
    const newest = meta(8n, 3n);
    newest.writeBigUInt64LE(4n, 48);
    newest.writeBigUInt64LE(checksumOf(newest), 72);
    writeFileSync(file, fileOf([newest, newest, database().subarray(2 * PAGE), branch, freelist]));
    return [...allBoltEntries(file)];
  };
  expect(read('cluster', 5n)).toHaveLength(2);
  for (const wrong of ['a', 'zzz']) expect(() => read(wrong, 5n)).toThrow();
  expect(() => read('cluster', 2n)).toThrow();
});
