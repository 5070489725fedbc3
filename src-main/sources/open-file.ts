import type { FileHandle } from 'node:fs/promises';
import { startsWith } from '@shared/bytes';
import type { FileSource, FileSummary, KeyFile } from '@shared/contract/sources';
import { MAX_PATH } from '@shared/contract/keys';
import { textDecoderFor } from '@shared/text-file';
import { Failure } from '../base/failure';
import { withFileFailures } from '../base/files/file-failure';
import { openRegular } from '../base/files/regular-file';
import type { FileEntry } from './formats/format';
import { readerOf } from './formats/formats';
import { isMaskedValue } from './formats/masked';
import { recognise } from './formats/recognise';
import { shownKey } from './formats/shown-key';
import type { OpenFile } from './source';
import { TextInput } from './formats/text-input';
import { sortInto } from './file/sort';
import { type Block, EntrySpool } from './file/spool';

/** What is read at a time, and what a format is recognised by. Bytes. */
const PIECE = 64 * 1024;
/** The keys that a summary shows. */
const FIRST_KEYS = 5;

/** Tells a file's format from its name and its beginning. */
export function recogniseFile({ path, name }: KeyFile) {
  return withOpenFile(path, async (handle) => {
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(PIECE));
    const start = buffer.subarray(0, bytesRead);
    const text = textDecoderFor(start, { fatal: false }).decode(start);
    return { format: recognise(name, text), size: (await handle.stat()).size };
  });
}

/** Reads, checks and sorts a whole file into a spool at `spoolPath`. Fails as `sources.inspect` does. */
export async function openFile(
  source: FileSource,
  spoolPath: string,
  signal: AbortSignal,
): Promise<OpenFile & { readonly summary: FileSummary }> {
  const spool = await EntrySpool.open(spoolPath);
  try {
    const { blocks, input } = await sortFile(source, spool, signal);
    const { keys, first, common, lastKeys } = await checkSorted(spool, blocks, input.name, signal);
    return {
      kind: 'file',
      prefix: source.prefix,
      count: keys,
      summary: {
        keys,
        first,
        common,
        prefix: input.prefix,
        skipped: input.skipped,
        isPartial: input.isPartial,
      },
      async *pages({ signal: reading, from }) {
        const isReached = (key: Uint8Array) => !from || Buffer.compare(key, from) >= 0;
        const start = lastKeys.findIndex(isReached);
        for (const block of start < 0 ? [] : blocks.slice(start)) {
          reading.throwIfAborted();
          const entries = await spool.read(block);
          yield block === blocks[start] ? entries.filter(({ key }) => isReached(key)) : entries;
        }
      },
      dispose: () => spool.dispose(),
    };
  } catch (error) {
    await spool.dispose();
    throw error;
  }
}

function sortFile(
  { file, format, options = {}, prefix }: FileSource,
  spool: EntrySpool,
  signal: AbortSignal,
) {
  return withOpenFile(file.path, async (handle) => {
    const input = new TextInput(file.name, (await handle.stat()).size, async function* () {
      for (let offset = 0; ;) {
        signal.throwIfAborted();
        const { buffer, bytesRead } = await handle.read(Buffer.allocUnsafe(PIECE), 0, PIECE, offset);
        if (bytesRead === 0) return;
        offset += bytesRead;
        yield buffer.subarray(0, bytesRead);
      }
    });
    const read = await readerOf(format);
    return {
      input,
      blocks: await sortInto(accepted(read(input, options), input, prefix), { spool, signal }),
    };
  });
}

function withOpenFile<T>(path: string, work: (handle: FileHandle) => Promise<T>): Promise<T> {
  return withFileFailures(path, 'read', async () => {
    const handle = await openRegular(path, 'read');
    return work(handle).finally(() => handle.close());
  });
}

/** The entries that begin with `prefix`. Refuses those that nobody may write. */
async function* accepted(batches: AsyncIterable<readonly FileEntry[]>, input: TextInput, prefix: Uint8Array) {
  for await (const batch of batches) {
    const entries = prefix.length === 0 ? batch : batch.filter(({ key }) => startsWith(key, prefix));
    for (const { key, value, line } of entries) {
      if (key.length === 0) throw input.damaged(line, 'emptyKey');
      if (isMaskedValue(value))
        throw new Failure('KEY_FILE_MASKED', { name: input.name, key: shownKey(key) });
    }
    yield entries;
  }
}

/** Refuses a key that comes twice, and sums up the keys. `lastKeys` has the last one of each block. */
async function checkSorted(spool: EntrySpool, blocks: readonly Block[], name: string, signal: AbortSignal) {
  const [first, lastKeys]: [Uint8Array[], Uint8Array[]] = [[], []];
  let keys = 0;
  let last: FileEntry | undefined;
  for (const block of blocks) {
    signal.throwIfAborted();
    for (const entry of await spool.read(block)) {
      if (last && Buffer.compare(last.key, entry.key) === 0)
        throw new Failure('KEY_FILE_DUPLICATE', {
          name,
          key: shownKey(entry.key),
          line: entry.line,
          other: last.line,
        });
      if (keys++ < FIRST_KEYS) first.push(new Uint8Array(entry.key.subarray(0, MAX_PATH)));
      last = entry;
    }
    lastKeys.push(new Uint8Array(last?.key ?? []));
  }
  const [lowest = new Uint8Array()] = first;
  const differs = lowest.findIndex((byte, at) => byte !== last?.key[at]);
  return { keys, first, lastKeys, common: differs < 0 ? lowest : lowest.subarray(0, differs) };
}
