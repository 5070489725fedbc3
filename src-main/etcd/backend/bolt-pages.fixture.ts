import { checksumOf } from './bolt';

/** Bytes of a page. */
export const PAGE = 4096;

/** A leaf page with one element. */
export function leaf(key: string, value: Buffer): Buffer {
  return leafOfAll([[key, value]]);
}

type Entries = readonly (readonly [key: string, value: Buffer])[];

function leafOfAll(entries: Entries): Buffer {
  const head = Buffer.alloc(16 + 16 * entries.length);
  head.writeUInt16LE(0x02, 8);
  head.writeUInt16LE(entries.length, 10);
  let end = head.length;
  for (const [index, [key, value]] of entries.entries()) {
    const at = 16 + 16 * index;
    head.writeUInt32LE(end - at, at + 4);
    head.writeUInt32LE(key.length, at + 8);
    head.writeUInt32LE(value.length, at + 12);
    end += key.length + value.length;
  }
  return Buffer.concat([head, ...entries.flatMap(([key, value]) => [Buffer.from(key), value])]);
}

/** A file with one small bucket, whose entries are in the given order. */
export function withBucket(name: string, entries: Entries): Buffer {
  const bucket = Buffer.concat([Buffer.alloc(16), leafOfAll(entries)]);
  return fileOf([meta(7n, 2n), meta(8n, 2n), leaf(name, bucket)]);
}

/** These pages, each with its ID. */
export function fileOf(pages: readonly Buffer[]): Buffer {
  const all = Buffer.concat(pages.map((page) => Buffer.concat([page], PAGE)));
  for (const id of pages.keys()) all.writeUInt32LE(id, id * PAGE);
  return all;
}

/** A branch page whose one element leads to the page `own`, and to which `more` pages belong. */
export function circle(own: bigint, more = 0): Buffer {
  const page = Buffer.alloc(32);
  page.writeUInt16LE(0x01, 8);
  page.writeUInt16LE(1, 10);
  page.writeUInt32LE(more, 12);
  page.writeUInt32LE(16, 16);
  page.writeBigUInt64LE(own, 24);
  return page;
}

export function meta(transaction: bigint, root: bigint, format = 2): Buffer {
  const page = Buffer.alloc(PAGE);
  page.writeUInt32LE(0xed0cdaed, 16);
  page.writeUInt32LE(format, 20);
  page.writeUInt32LE(PAGE, 24);
  page.writeBigUInt64LE(root, 32);
  // No freelist.
  page.fill(0xff, 48, 56);
  page.writeBigUInt64LE(6n, 56);
  page.writeBigUInt64LE(transaction, 64);
  page.writeBigUInt64LE(checksumOf(page), 72);
  return page;
}

/** A file of 32 MiB whose bucket `key` is `page`, which takes all that follows. */
export function withLarge(page: (pages: number) => Buffer): Buffer {
  const pages = 8192;
  const bucket = Buffer.alloc(16);
  bucket.writeBigUInt64LE(3n, 0);
  const all = Buffer.alloc(pages * PAGE);
  [meta(7n, 2n), meta(8n, 2n), leaf('key', bucket), page(4095)].forEach((each, at) =>
    each.copy(all, at * PAGE),
  );
  return all;
}

/** A file whose later transaction has one value about the cluster, and whose earlier one has nothing. */
export function database(key = 'clusterVersion', value = '3.6.0'): Buffer {
  const bucket = Buffer.concat([Buffer.alloc(16), leaf(key, Buffer.from(value))]);
  const pages = [meta(7n, 3n), meta(8n, 2n), leaf('cluster', bucket), leaf('none', Buffer.alloc(16))];
  return fileOf(pages);
}
