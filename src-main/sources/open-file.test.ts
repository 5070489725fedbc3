import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { Pages } from '../base/bytes/entry';
import { writeAll } from './formats/file-input.fixture';
import { markedAsMasked } from './formats/masked';
import { writeQuorate } from './formats/quorate';
import { openFile, recogniseFile } from './open-file';
import { sortInto } from './file/sort';
import { EntrySpool } from './file/spool';

const { signal } = new AbortController();
let folder: string;

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorate-sources-'));
});
afterEach(() => rm(folder, { recursive: true }));

async function fileOf(keys: readonly string[], value = 'v') {
  const lines = [
    { format: 'quorate-keys', version: 1 },
    ...keys.map((key) => ({ key, value })),
    { end: true },
  ];
  const path = join(folder, 'keys');
  await writeFile(path, lines.map((line) => JSON.stringify(line)).join('\n'));
  return { path, name: 'keys' };
}

async function opened(keys: readonly string[], { prefix = '', value = 'v' } = {}) {
  const source = {
    kind: 'file',
    file: await fileOf(keys, value),
    format: 'quorate',
    prefix: Buffer.from(prefix),
  } as const;
  const file = await openFile(source, join(folder, 'spool'), signal);
  onTestFinished(() => file.dispose());
  return file;
}

async function keysOf(pages: Pages): Promise<string[]> {
  const keys = [];
  for await (const page of pages) keys.push(...page.map(({ key }) => String(Buffer.from(key))));
  return keys;
}

describe('a file as a source', () => {
  it.each([true, false])('tells whether its export was partial: %s', async (isPartial) => {
    const file = { path: join(folder, 'keys'), name: 'keys' };
    await writeFile(file.path, await writeAll(writeQuorate, [['a', '1']], { isPartial }));
    const source = { kind: 'file', file, format: 'quorate', prefix: new Uint8Array() } as const;
    const read = await openFile(source, join(folder, 'spool'), signal);
    await read.dispose();
    expect(read.summary.isPartial).toBe(isPartial);
  });

  it('gives its keys in byte order, from any key on', async () => {
    const keys = Array.from({ length: 3000 }, (_, at) => `/a/${at}`);
    const file = await opened(keys);
    const sorted = keys.toSorted();
    expect(file.count).toBe(3000);
    expect(await keysOf(file.pages({ signal }))).toEqual(sorted);
    expect(await keysOf(file.pages({ signal, from: Buffer.from('/a/25') }))).toEqual(
      sorted.slice(sorted.indexOf('/a/25')),
    );
    expect(await keysOf(file.pages({ signal, from: Buffer.from('/b') }))).toEqual([]);
  });

  it('takes only the keys of its prefix, and sums them up', async () => {
    const { summary } = await opened(['/b', '/a/x2', '/a/x1'], { prefix: '/a' });
    expect(summary.keys).toBe(2);
    expect([summary.common, ...summary.first].map((key) => String(Buffer.from(key)))).toEqual([
      '/a/x',
      '/a/x1',
      '/a/x2',
    ]);
  });

  it('keeps its keys when the file is deleted, and shows no copy on disk', async () => {
    const file = await opened(['a']);
    await rm(join(folder, 'keys'));
    expect(await readdir(folder)).toEqual([]);
    expect(await keysOf(file.pages({ signal }))).toEqual(['a']);
  });

  it('refuses a key that comes twice, and names both lines', async () => {
    await expect(opened(['b', 'a', 'b'])).rejects.toMatchObject({
      code: 'KEY_FILE_DUPLICATE',
      data: { key: 'b', other: 2, line: 4 },
    });
  });

  it('refuses an empty key', async () => {
    await expect(opened(['a', ''])).rejects.toMatchObject({ data: { line: 3, reason: 'emptyKey' } });
  });

  it('refuses a masked value', async () => {
    const value = String(markedAsMasked('***'));
    await expect(opened(['a'], { value })).rejects.toMatchObject({
      code: 'KEY_FILE_MASKED',
      data: { key: 'a' },
    });
  });

  it('is recognised by its content', async () => {
    expect(await recogniseFile(await fileOf(['a']))).toMatchObject({ format: 'quorate' });
  });

  it('says so when the path is a folder', async () => {
    await expect(recogniseFile({ path: folder, name: 'folder' })).rejects.toMatchObject({
      code: 'PATH_TAKEN',
    });
  });
});

it('a sort in several runs keeps every entry, and the order of equal keys', async () => {
  const stretch = fc.record({
    start: fc.nat(5000),
    step: fc.integer({ min: -3, max: 3 }),
    length: fc.nat(2500),
  });
  await fc.assert(
    fc.asyncProperty(fc.array(stretch, { maxLength: 5 }), async (stretches) => {
      const names = stretches.flatMap(({ start, step, length }) =>
        Array.from({ length }, (_, at) => 20_000 + start + at * step),
      );
      const entries = names.map((name, line) => ({
        key: Buffer.from(String(name)),
        value: Buffer.of(),
        line,
      }));
      const spool = await EntrySpool.open(join(folder, 'spool'));
      onTestFinished(() => spool.dispose());
      const blocks = await sortInto([entries], { spool, signal, run: { entries: 1500, bytes: Infinity } });
      const sorted = (await Promise.all(blocks.map((block) => spool.read(block)))).flat();
      expect(sorted.map(({ line }) => line)).toEqual(
        entries.sort((a, b) => a.key.compare(b.key)).map(({ line }) => line),
      );
    }),
    { seed: 74, numRuns: 20 },
  );
});
