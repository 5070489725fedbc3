import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdtempSync, renameSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { freeBytes } from '../../base/files/free-space';
import { EventLoopYielder } from '../../base/scheduling/slices';
import { boltEntries, checksumOf } from '../../etcd/backend/bolt';
import { leaf as leafOf, meta, PAGE, withBucket, withLarge } from '../../etcd/backend/bolt-pages.fixture';
import { contentsOf, refuseDamaged, refuseWithoutRoom } from './snapshot-contents';

vi.mock('../../base/files/free-space', { spy: true });
vi.mock('../../etcd/backend/bolt', { spy: true });

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'quorate-test-snapshot-'))));
afterEach(() => rmSync(folder, { recursive: true }));

/** Writes a snapshot of 50 revisions without a key, and makes each slice of work end at once. */
function snapshotInSlices(): string {
  const isDue = vi.spyOn(EventLoopYielder.prototype, 'isDue', 'get').mockReturnValue(true);
  onTestFinished(() => isDue.mockRestore());
  const revisions = Array.from({ length: 50 }, (_, at) => String.fromCharCode(at + 1).padStart(8, '\0'));
  const file = join(folder, 'snapshot.db');
  writeFileSync(
    file,
    withBucket(
      'key',
      revisions.map((revision) => [revision, Buffer.alloc(0)]),
    ),
  );
  return file;
}

it('reading lets the event loop turn, even between revisions without a key', async () => {
  const yieldNow = vi.spyOn(EventLoopYielder.prototype, 'yieldNow');
  onTestFinished(() => yieldNow.mockRestore());
  expect(await contentsOf(snapshotInSlices())).toMatchObject({ revision: 50n, keys: 0 });
  expect(yieldNow).toHaveBeenCalledTimes(50);
});

it('reading ends when nobody waits for it any more', async () => {
  await expect(contentsOf(snapshotInSlices(), AbortSignal.abort('closed'))).rejects.toBe('closed');
});

/** 250 keys of 112 KiB, which differ at their ends, and the deletion of the first. */
function longKeys(): Buffer {
  const [count, pages] = [250, 29];
  const all = Buffer.alloc((1 + (count + 1) * pages) * PAGE);
  all.writeUInt16LE(0x01, 8);
  all.writeUInt16LE(count + 1, 10);
  for (let at = 0; at <= count; at++) {
    all.writeBigUInt64LE(BigInt(4 + at * pages), 24 + at * 16);
    const entry = Buffer.from(`\n\x80\x80\x07${String(at % count).padStart(112 * 1024)}`, 'latin1');
    const page = leafOf('\0'.repeat(17) + (at < count ? '' : 't'), entry);
    page.writeUInt32LE(pages - 1, 12);
    page.copy(all, (1 + at * pages) * PAGE);
  }
  return all;
}

it('long keys are counted, but not kept', async () => {
  const file = join(folder, 'snapshot.db');
  writeFileSync(file, withLarge(longKeys));
  const add = vi.spyOn(Set.prototype, 'add');
  onTestFinished(() => add.mockRestore());
  expect(await contentsOf(file)).toMatchObject({ keys: 249 });
  const kept = add.mock.calls.flat().filter((each) => typeof each === 'string');
  expect(kept.length).toBeGreaterThanOrEqual(250);
  expect(Math.max(...kept.map(({ length }) => length))).toBeLessThan(1000);
});

it('stops counting keys above a bound, and still reads the last revision', async () => {
  const file = join(folder, 'snapshot.db');
  const entry = (key: string, at: number) =>
    [
      String.fromCharCode(at + 2)
        .padStart(8, '\0')
        .padEnd(17, '\0'),
      Buffer.from(`\n\x01${key}`),
    ] as const;
  writeFileSync(file, withBucket('key', ['a', 'b', 'c', 'a'].map(entry)));
  expect(await contentsOf(file, undefined, 3)).toMatchObject({ revision: 5n, keys: 3 });
  expect(await contentsOf(file, undefined, 2)).toMatchObject({ revision: 5n, keys: null });
});

it.each([
  ['members that are out of order', 'members', ['11', 'aa'], ['aa', '11']],
  ['one member twice', 'members', ['aa'], ['aa', 'aa']],
  ['a member under another ID', 'members', ['aa'], ['00aa']],
])('a snapshot with %s is refused', async (_, bucket, good, bad) => {
  const file = join(folder, 'snapshot.db');
  const check = (keys: readonly string[]) => {
    writeFileSync(
      file,
      withBucket(
        bucket,
        keys.map((key) => [key, Buffer.from(`{"id":${parseInt(key, 16)},"name":"n"}`)]),
      ),
    );
    return refuseDamaged(file);
  };
  await expect(check(good)).resolves.toBeUndefined();
  await expect(check(bad)).rejects.toMatchObject({ code: 'SNAPSHOT_UNUSABLE' });
});

it('an entry with two keys counts as the last one, as in etcd', async () => {
  const file = join(folder, 'snapshot.db');
  const entries = ['b', 'c'].map(
    (key) => [key.padStart(17, '\0'), Buffer.from(`\n\x01a\n\x01${key}`)] as const,
  );
  writeFileSync(file, withBucket('key', entries));
  expect(await contentsOf(file)).toMatchObject({ keys: 2 });
});

it.each([['a false deletion', contentsOf, 'key', 'x'.padStart(18, '\0'), '\n\x01a']])(
  '%s is damage',
  async (_, read, bucket, key, value) => {
    const file = join(folder, 'snapshot.db');
    writeFileSync(file, withBucket(bucket, [[key, Buffer.from(value)]]));
    await expect(read(file)).rejects.toMatchObject({ code: 'SNAPSHOT_UNUSABLE' });
  },
);

it.each([
  ['01', true],
  ['0100', false],
])('authentication with the value %s is on: %s', async (value, hasAuth) => {
  const file = join(folder, 'snapshot.db');
  writeFileSync(file, withBucket('auth', [['authEnabled', Buffer.from(value, 'hex')]]));
  expect(await contentsOf(file)).toMatchObject({ hasAuth });
});

/** A sparse file that is almost empty, but claims so many pages. */
function claiming(pages: number): string {
  const file = join(folder, 'sparse.db');
  const metas = [7n, 8n].map((transaction) => {
    const page = meta(transaction, 2n);
    page.writeBigUInt64LE(BigInt(pages), 56);
    page.writeBigUInt64LE(checksumOf(page), 72);
    return page;
  });
  writeFileSync(file, Buffer.concat([...metas, withBucket('key', []).subarray(2 * PAGE)]));
  truncateSync(file, pages * PAGE);
  return file;
}

it('asks for room for a database in each node, and for one more', async () => {
  const file = claiming(2 ** 20 / PAGE);
  vi.mocked(freeBytes).mockResolvedValue(3 * 2 ** 20);
  await expect(refuseWithoutRoom(file, folder, 2)).resolves.toBeUndefined();
  await expect(refuseWithoutRoom(file, folder, 3)).rejects.toMatchObject({
    value: { code: 'SNAPSHOT_NEEDS_ROOM', data: { neededMiB: 4, freeMiB: 3 } },
  });
});

it.skipIf(process.platform === 'win32')(
  'does not wait for a pipe that takes the place of the file',
  async () => {
    const [file, pipe] = [claiming(8), join(folder, 'pipe')];
    appendFileSync(file, Buffer.alloc(32));
    execFileSync('mkfifo', [pipe]);
    // The swap comes as late as it can: after the file's last check by name.
    vi.mocked(boltEntries).mockImplementationOnce(function* () {
      renameSync(pipe, file);
      yield* [];
    });
    await expect(refuseDamaged(file)).rejects.toMatchObject({ code: 'PATH_TAKEN' });
  },
);
