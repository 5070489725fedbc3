import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { type Row, withoutPrevious } from './row';
import { Rows } from './rows';
import { RowSpool } from './spool';

const previous = { value: Uint8Array.of(7, 7), size: 2, lease: -5n, modRevision: 9n };

it.each([
  ['new keys', null],
  ['changed keys', previous],
])('the rows of %s are saved whole, without the values that they replace', async (_, before) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-rows-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  // One row is larger than a block, and the last ones are still in memory.
  const all = Array.from({ length: 300 }, (_, n): Row => {
    const value = new Uint8Array(n === 100 ? 140_000 : 3 * n).fill(n);
    return { key: Uint8Array.of(n >> 8, n), before, after: { value, lease: BigInt(n) }, from: null };
  });
  const [rows, spool] = [new Rows(folder), RowSpool.create(join(folder, 'rows'))];
  for (const row of all) rows.add(row, 'new', true);
  await rows.saveTo(spool, new AbortController().signal);
  await spool.sync();
  spool.close();
  rows.release();

  const [saved, found] = [RowSpool.open(join(folder, 'rows')), new Array<Row>()];
  for (let offset = 0; offset < saved.size;) {
    const { row, next } = saved.read(offset);
    found.push(row);
    offset = next;
  }
  saved.close();
  expect(found).toEqual(all.map(withoutPrevious));
});
