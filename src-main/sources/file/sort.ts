import { sortedInSlices } from '../../base/scheduling/slices';
import type { FileEntry } from '../formats/format';
import type { Block, EntrySpool } from './spool';

type Batches = AsyncIterable<readonly FileEntry[]> | Iterable<readonly FileEntry[]>;

interface Size {
  readonly entries: number;
  readonly bytes: number;
}

export interface Sorting {
  readonly spool: EntrySpool;
  readonly signal: AbortSignal;
  /** What is sorted in memory at a time. */
  readonly run?: Size;
}

const RUN: Size = { entries: 50_000, bytes: 16 * 2 ** 20 };
/** A merge holds one block of each run. */
const BLOCK: Size = { entries: 1000, bytes: 128 * 1024 };

const byKey = (some: FileEntry, other: FileEntry) => Buffer.compare(some.key, other.key);

/**
 * Sorts entries by key into blocks of a spool, and returns the blocks in order. Entries that come in order are written
 * once. Others are written as sorted runs, and these are merged. Entries with the same key keep their order.
 */
export async function sortInto(batches: Batches, { spool, signal, run = RUN }: Sorting): Promise<Block[]> {
  const runs: Block[][] = [];
  let last: FileEntry | undefined;
  let held: FileEntry[] = [];
  let heldBytes = 0;
  const writeRun = async (sorted: readonly FileEntry[]) => {
    const blocks = await written(spool, [sorted]);
    const [first] = sorted;
    if (first && last && byKey(last, first) <= 0) runs.at(-1)?.push(...blocks);
    else runs.push(blocks);
    last = sorted.at(-1);
  };
  const writeHeld = async () => {
    if (held.length > 0) await writeRun(await sortedInSlices(signal, held, byKey));
    [held, heldBytes] = [[], 0];
  };
  for await (const batch of regrouped(batches)) {
    if (held.length === 0 && isInOrder(last ? [last, ...batch] : batch)) await writeRun(batch);
    else {
      held.push(...batch);
      heldBytes += batch.reduce((sum, entry) => sum + sizeOf(entry), 0);
      if (held.length >= run.entries || heldBytes >= run.bytes) await writeHeld();
    }
  }
  await writeHeld();
  return runs.length > 1 ? written(spool, mergedRuns(spool, runs, signal)) : (runs[0] ?? []);
}

function isInOrder(entries: readonly FileEntry[]): boolean {
  return entries.every((entry, at) => at === 0 || byKey(entries[at - 1] ?? entry, entry) <= 0);
}

function sizeOf({ key, value }: FileEntry): number {
  return key.length + value.length;
}

/** The same entries in batches of the size of a block. */
async function* regrouped(batches: Batches): AsyncGenerator<FileEntry[]> {
  let [block, bytes]: [FileEntry[], number] = [[], 0];
  for await (const batch of batches) {
    for (const entry of batch) {
      bytes += sizeOf(entry);
      if (block.push(entry) < BLOCK.entries && bytes < BLOCK.bytes) continue;
      yield block;
      [block, bytes] = [[], 0];
    }
  }
  if (block.length > 0) yield block;
}

async function written(spool: EntrySpool, batches: Batches): Promise<Block[]> {
  const blocks = [];
  for await (const entries of regrouped(batches)) blocks.push(await spool.write(entries));
  return blocks;
}

async function* mergedRuns(
  spool: EntrySpool,
  runs: readonly (readonly Block[])[],
  signal: AbortSignal,
): AsyncGenerator<readonly FileEntry[], void> {
  const half = runs.length >> 1;
  if (half > 0) {
    yield* merged(
      mergedRuns(spool, runs.slice(0, half), signal),
      mergedRuns(spool, runs.slice(half), signal),
    );
    return;
  }
  for (const block of runs.flat()) {
    signal.throwIfAborted();
    yield await spool.read(block);
  }
}

/** Merges two sorted streams, none of whose batches is empty. */
async function* merged(
  left: AsyncGenerator<readonly FileEntry[], void>,
  right: AsyncGenerator<readonly FileEntry[], void>,
): AsyncGenerator<readonly FileEntry[], void> {
  let [some, others]: [readonly FileEntry[], readonly FileEntry[]] = [[], []];
  for (let [at, otherAt] = [0, 0]; ;) {
    if (at === some.length) [some, at] = [(await left.next()).value ?? [], 0];
    if (otherAt === others.length) [others, otherAt] = [(await right.next()).value ?? [], 0];
    if (some.length === 0 || others.length === 0) {
      const rest = [...some.slice(at), ...others.slice(otherAt)];
      if (rest.length > 0) yield rest;
      yield* some.length === 0 ? right : left;
      return;
    }
    const batch = [];
    for (let one = some[at], other = others[otherAt]; one && other; one = some[at], other = others[otherAt]) {
      const isLeft = byKey(one, other) <= 0;
      batch.push(isLeft ? one : other);
      if (isLeft) at++;
      else otherAt++;
    }
    yield batch;
  }
}
