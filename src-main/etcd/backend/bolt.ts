import { closeSync, fstatSync, readSync } from 'node:fs';
import { openRegularSync } from '../../base/files/regular-file';

/*
 * Reads a bbolt file, which etcd's backend is. The format: https://github.com/etcd-io/bbolt, page.go
 * and bucket.go. All numbers are little-endian. Every page has a header of 16 bytes: its ID, flags, how many elements it
 * has, and how many pages follow that belong to it.
 */

const MAGIC = 0xed0cdaed;
const FORMAT = 2;
const HEADER = 16;
/** Where a meta page has its checksum. */
const CHECKSUM = HEADER + 56;
const ELEMENT = 16;
const BRANCH = 0x01;
const LEAF = 0x02;
/** A page with all that belongs to it is at most this large here: what is looked for is small. Bytes. */
const MAX_BYTES = 16 * 1024 * 1024;
/** A bucket's value begins with the ID of its root page and a sequence number. */
const BUCKET_HEADER = 16;
/** The flag of an entry whose value is a bucket. */
const BUCKET = 0x01;
/** A file begins with its meta pages, which belong to no tree. */
const META_PAGES = 2n;
const NO_FREELIST = 2n ** 64n - 1n;
/** With this count, a freelist has its real length in its first element. */
const LONG_FREELIST = 0xffff;
/** Levels of a tree, at most. One with ten million keys has five. */
const MAX_DEPTH = 32;

/** The file is no bbolt file, or is damaged. */
export class BoltDamaged extends Error {}

/** Without an ID, the page of the buckets. */
type PageAt = (id?: bigint) => Buffer;
type Entry = readonly [key: Buffer, value: Buffer, isBucket: boolean];

/**
 * The value of `key` in the top-level `bucket` of the bbolt file at `path`; null when there is no such key. The file
 * must not change meanwhile. Throws Node's system error, BoltDamaged, or RangeError for a damaged page.
 */
export function readBolt(path: string, bucket: string, key: string): Buffer | null {
  const descriptor = openRegularSync(path, 'read');
  try {
    const pageAt = pagesOf(descriptor);
    const page = bucketPage(pageAt, bucket);
    return page && search(pageAt, page, Buffer.from(key));
  } finally {
    closeSync(descriptor);
  }
}

/** Each key of such a bucket with its value, in order; views that are valid until the next one. Throws as `readBolt`. */
export function* boltEntries(path: string, bucket: string): Generator<Entry> {
  const descriptor = openRegularSync(path, 'read');
  try {
    const pageAt = pagesOf(descriptor);
    const page = bucketPage(pageAt, bucket);
    if (page) yield* entriesUnder(pageAt, page);
  } finally {
    closeSync(descriptor);
  }
}

/**
 * The entries of all top-level buckets, which are all that etcd has. Throws as `readBolt`, and wherever bbolt could come to read
 * something else: for a nested bucket, keys out of order, and a page that is used twice or counts as free.
 */
export function* allBoltEntries(path: string): Generator<Entry> {
  const descriptor = openRegularSync(path, 'read');
  try {
    const pageAt = checkedPagesOf(descriptor);
    for (const entry of entriesUnder(pageAt, pageAt(), orderCheck())) {
      yield entry;
      for (const inner of entriesUnder(pageAt, firstPage(pageAt, entry[1]), orderCheck())) {
        const [, , isBucket] = inner;
        if (isBucket) throw new BoltDamaged();
        yield inner;
      }
    }
  } finally {
    closeSync(descriptor);
  }
}

/**
 * Passes each entry of such a bucket to `take`, in order, with the place of its value in the open file. The views are valid during
 * the call. Takes pages of any size, and reads them into one buffer. Throws as `readBolt`.
 */
export function walkBolt(
  descriptor: number,
  bucket: string,
  take: (key: Buffer, value: Buffer, offset: number) => void,
): void {
  let [room, pageOffset] = [Buffer.alloc(0), 0];
  const pageAt = pagesOf(descriptor, (at, pageSize, left) => {
    if (room.length < pageSize) room = Buffer.alloc(pageSize);
    readSync(descriptor, room, 0, pageSize, at);
    const bytes = (room.readUInt32LE(12) + 1) * pageSize;
    if (bytes > left || room.readUIntLE(0, 6) * pageSize !== at) throw new BoltDamaged();
    if (room.length < bytes) room = Buffer.concat([room], bytes);
    if (bytes > pageSize) readSync(descriptor, room, pageSize, bytes - pageSize, at + pageSize);
    pageOffset = at;
    const page = room.subarray(0, bytes);
    // A branch stays in use while the pages under it are read.
    return page.readUInt16LE(8) === LEAF ? page : Buffer.from(page);
  });
  const page = bucketPage(pageAt, bucket);
  if (!page) return;
  for (const [key, value] of entriesUnder(pageAt, page))
    take(key, value, pageOffset + value.byteOffset - room.byteOffset);
}

/** The last key of such a bucket; null when it is empty. Throws as `readBolt`. */
export function lastBoltKey(path: string, bucket: string): Buffer | null {
  const descriptor = openRegularSync(path, 'read');
  try {
    const pageAt = pagesOf(descriptor);
    let page = bucketPage(pageAt, bucket);
    for (let level = 0; level < MAX_DEPTH; level++) {
      const last = (page?.readUInt16LE(10) ?? 0) - 1;
      if (!page || last < 0) return null;
      if (page.readUInt16LE(8) & LEAF) return entryAt(page, last)[0];
      page = pageAt(childAt(page, last)[1]);
    }
    throw new BoltDamaged();
  } finally {
    closeSync(descriptor);
  }
}

/** Whether the open file has such a bucket. Throws as `readBolt`. */
export function hasBucket(descriptor: number, bucket: string): boolean {
  return bucketPage(pagesOf(descriptor), bucket) !== null;
}

/** Whether such a bucket has more than `max` entries. Throws as `readBolt`. */
export function hasMoreEntries(path: string, bucket: string, max: number): boolean {
  const entries = boltEntries(path, bucket);
  try {
    for (let count = 0; count <= max; count++) if (entries.next().done) return false;
    return true;
  } finally {
    entries.return(undefined);
  }
}

/** The size that etcd reports and compares with its quota. The file itself grows ahead, by up to 16 MiB. Bytes; throws as `readBolt`. */
export function boltSize(path: string): number {
  const descriptor = openRegularSync(path, 'read');
  try {
    const { pages, pageSize } = newestMeta(descriptor, fstatSync(descriptor).size);
    return pages * pageSize;
  } finally {
    closeSync(descriptor);
  }
}

type OrderCheck = (key: Buffer, of: typeof LEAF | typeof BRANCH) => void;

/** Takes the keys of one tree in turn. bbolt lists a key that is out of order, but cannot find it to delete it. */
function orderCheck(): OrderCheck {
  let last: Buffer | null = null;
  let mustRepeat = false;
  return (key, of) => {
    if (last && key.compare(last) !== (mustRepeat ? 0 : 1)) throw new BoltDamaged();
    last = key;
    // A branch repeats the first key of its child.
    mustRepeat = of === BRANCH;
  };
}

/** As `pagesOf`, but each page can be read once, and none that bbolt may overwrite. */
function checkedPagesOf(descriptor: number): PageAt {
  const pageAt = pagesOf(descriptor);
  const { pages, root, freelist } = newestMeta(descriptor, fstatSync(descriptor).size);
  const taken = new Uint8Array(pages).fill(1, 0, Number(META_PAGES));
  const take = (id: number) => {
    if (taken[id] !== 0) throw new BoltDamaged();
    taken[id] = 1;
  };
  const checked: PageAt = (id = root) => {
    const page = pageAt(id);
    if (page.readBigUInt64LE(0) !== id) throw new BoltDamaged();
    for (let more = page.readUInt32LE(12); more >= 0; more--) take(Number(id) + more);
    return page;
  };
  if (freelist === NO_FREELIST) return checked;
  const list = checked(freelist);
  // Two million BigInts would block the event loop.
  const at = (index: number) =>
    list.readUInt32LE(HEADER + 8 * index) + 2 ** 32 * list.readUInt32LE(HEADER + 8 * index + 4);
  const count = list.readUInt16LE(10);
  const [from, to] = count === LONG_FREELIST ? [1, 1 + at(0)] : [0, count];
  for (let index = from; index < to; index++) take(at(index));
  return checked;
}

/** Reads the page at a place in the file, which has `left` bytes from there on. */
type PageReader = (at: number, pageSize: number, left: number) => Buffer;

function pagesOf(descriptor: number, read = smallPages(descriptor)): PageAt {
  const { size } = fstatSync(descriptor);
  const { pageSize, root, pages } = newestMeta(descriptor, size);
  // The file was cut off. Free pages at its end may never have been written, so half of the size is enough.
  if (pages * pageSize > 2 * size) throw new BoltDamaged();
  // A tree has each page once. In a damaged file, pages may form a cycle.
  let left = size;
  return (id = root) => {
    const at = Number(id) * pageSize;
    if (id < META_PAGES || !(at + pageSize <= size)) throw new BoltDamaged();
    const page = read(at, pageSize, size - at);
    left -= page.length;
    if (left < 0) throw new BoltDamaged();
    return page;
  };
}

function bucketPage(pageAt: PageAt, bucket: string): Buffer | null {
  const found = search(pageAt, pageAt(), Buffer.from(bucket));
  return found && firstPage(pageAt, found);
}

function firstPage(pageAt: PageAt, bucket: Buffer): Buffer {
  const own = bucket.readBigUInt64LE(0);
  if (own !== 0n) return pageAt(own);
  // A small bucket has its only page within its value.
  const page = bucket.subarray(BUCKET_HEADER);
  if (page.readBigUInt64LE(0) !== 0n || page.readUInt16LE(8) !== LEAF) throw new BoltDamaged();
  return page;
}

interface Meta {
  readonly pageSize: number;
  readonly root: bigint;
  readonly freelist: bigint;
  /** How many pages are in use or free. */
  readonly pages: number;
  readonly transaction: bigint;
}

/**
 * Of the two meta pages, the one of the later transaction. A write that broke off leaves the other one valid.
 * The page size must be beyond doubt, or we might read other pages than etcd does.
 */
function newestMeta(descriptor: number, size: number): Meta {
  const first = metaAt(descriptor, 0) ?? onlyMeta(descriptor, size);
  if (!first || !isPageSize(first.pageSize)) throw new BoltDamaged();
  const second = metaAt(descriptor, first.pageSize) ?? first;
  if (second.pageSize !== first.pageSize) throw new BoltDamaged();
  return second.transaction > first.transaction ? second : first;
}

/** Looks for the second meta page at every page size, as bbolt does. null unless there is exactly one. */
function onlyMeta(descriptor: number, size: number): Meta | null {
  let found: Meta | null = null;
  for (let at = 512; isPageSize(at) && at + HEADER <= size; at *= 2) {
    const meta = metaAt(descriptor, at);
    if (meta && (found || meta.pageSize !== at)) return null;
    found ??= meta;
  }
  return found;
}

/** null when the page is not valid. */
function metaAt(descriptor: number, at: number): Meta | null {
  const page = readBytes(descriptor, at, 4096);
  if (page.readUInt32LE(HEADER) !== MAGIC || page.readUInt32LE(HEADER + 4) !== FORMAT) return null;
  if (page.readBigUInt64LE(CHECKSUM) !== checksumOf(page)) return null;
  return {
    pageSize: page.readUInt32LE(HEADER + 8),
    root: page.readBigUInt64LE(HEADER + 16),
    freelist: page.readBigUInt64LE(HEADER + 32),
    pages: Number(page.readBigUInt64LE(HEADER + 40)),
    transaction: page.readBigUInt64LE(HEADER + 48),
  };
}

/** What a whole meta page has as its checksum: FNV-1a of 64 bits. */
export function checksumOf(page: Buffer): bigint {
  return page
    .subarray(HEADER, CHECKSUM)
    .reduce((sum, byte) => BigInt.asUintN(64, (sum ^ BigInt(byte)) * 0x100000001b3n), 0xcbf29ce484222325n);
}

function isPageSize(size: number): boolean {
  return size >= 512 && size <= 1024 * 1024 && (size & (size - 1)) === 0;
}

function smallPages(descriptor: number): PageReader {
  return (at, pageSize, left) => {
    const bytes = (readBytes(descriptor, at, HEADER).readUInt32LE(12) + 1) * pageSize;
    if (bytes > MAX_BYTES) throw new BoltDamaged();
    return readBytes(descriptor, at, Math.min(bytes, left));
  };
}

function readBytes(descriptor: number, at: number, count: number): Buffer {
  const buffer = Buffer.alloc(count);
  const read = readSync(descriptor, buffer, 0, count, at);
  if (read < HEADER) throw new BoltDamaged();
  return buffer;
}

/** Finds the value of `key` in the tree under `page`. Reading beyond a page throws a RangeError. */
function search(pageAt: PageAt, page: Buffer, key: Buffer): Buffer | null {
  let current = page;
  for (let level = 0; level < MAX_DEPTH; level++) {
    const flags = current.readUInt16LE(8);
    const count = current.readUInt16LE(10);
    if (flags & LEAF) return searchLeaf(current, count, key);
    if (!(flags & BRANCH)) throw new BoltDamaged();
    let next: bigint | null = null;
    for (let index = 0; index < count; index++) {
      const [first, child] = childAt(current, index);
      if (index > 0 && Buffer.compare(first, key) > 0) break;
      next = child;
    }
    if (next === null) return null;
    current = pageAt(next);
  }
  throw new BoltDamaged();
}

function searchLeaf(page: Buffer, count: number, key: Buffer): Buffer | null {
  for (let index = 0; index < count; index++) {
    const [found, value] = entryAt(page, index);
    if (found.equals(key)) return value;
  }
  return null;
}

function entryAt(page: Buffer, index: number): Entry {
  const at = HEADER + index * ELEMENT;
  const from = at + page.readUInt32LE(at + 4);
  const middle = from + page.readUInt32LE(at + 8);
  const end = middle + page.readUInt32LE(at + 12);
  if (end > page.length) throw new BoltDamaged();
  return [page.subarray(from, middle), page.subarray(middle, end), (page.readUInt32LE(at) & BUCKET) !== 0];
}

function childAt(branch: Buffer, index: number): readonly [firstKey: Buffer, id: bigint] {
  const at = HEADER + index * ELEMENT;
  const from = at + branch.readUInt32LE(at);
  const end = from + branch.readUInt32LE(at + 4);
  if (end > branch.length) throw new BoltDamaged();
  return [branch.subarray(from, end), branch.readBigUInt64LE(at + 8)];
}

/** The entries of the tree under `page`, in order. Only a leaf that is a whole tree may be empty. */
function* entriesUnder(pageAt: PageAt, page: Buffer, check?: OrderCheck, level = 0): Generator<Entry> {
  const flags = page.readUInt16LE(8);
  const count = page.readUInt16LE(10);
  if ((flags !== LEAF && flags !== BRANCH) || level === MAX_DEPTH) throw new BoltDamaged();
  if (count === 0 && (level > 0 || flags === BRANCH)) throw new BoltDamaged();
  for (let index = 0; index < count; index++) {
    if (flags & LEAF) {
      const entry = entryAt(page, index);
      check?.(entry[0], LEAF);
      yield entry;
    } else {
      const [first, next] = childAt(page, index);
      check?.(first, BRANCH);
      yield* entriesUnder(pageAt, pageAt(next), check, level + 1);
    }
  }
}
