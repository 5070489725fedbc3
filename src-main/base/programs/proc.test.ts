import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { numbersIn, rowsOf } from './proc';

let folder: string;
beforeEach(async () => void (folder = await mkdtemp(join(tmpdir(), 'quorate-proc-'))));
afterEach(() => rm(folder, { recursive: true }));

/** Counts the turns of the event loop in which `note` is called. */
function turns() {
  const counted = { count: 0, note };
  let isNew = true;
  function note(): void {
    if (!isNew) return;
    counted.count++;
    isNew = false;
    setImmediate(() => (isNew = true));
  }
  return counted;
}

it('lets other work run while it looks at slow processes', async () => {
  for (const name of ['1', '22', '333', 'self']) await writeFile(join(folder, name), '');
  const seen = turns();
  const found = await numbersIn(folder, (pid) => {
    seen.note();
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
    return pid > 1;
  });
  expect(found).toEqual([22, 333]);
  expect(seen.count).toBeGreaterThan(1);
});

it('lets other work run while it reads a long table', async () => {
  await writeFile(join(folder, 'tcp'), `${'other\n'.repeat(200_000)}ours\n`);
  const seen = turns();
  const found = await rowsOf(join(folder, 'tcp'), (line) => {
    seen.note();
    return line === 'ours' ? [line] : [];
  });
  expect(found).toEqual(['ours']);
  expect(seen.count).toBeGreaterThan(1);
});

it('finds nothing in a table that is missing', async () => {
  expect(await rowsOf(join(folder, 'tcp6'), (line) => [line])).toEqual([]);
});
