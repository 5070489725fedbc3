import type { ExportFormat, FormatOptions, ImportFormat } from '@shared/contract/key-formats';
import { isFailure } from '../../base/failure';
import { readAll, writeAll } from './file-input.fixture';
import { readerOf, writerOf } from './formats';

type Pair = readonly [key: Uint8Array, value: Uint8Array];

/** The keys of a file with their values, in the file's order. */
export async function readBytes(format: ImportFormat, file: string | Buffer, options?: FormatOptions) {
  const entries = await readAll(await readerOf(format), file, options);
  return entries.map(({ key, value }) => [Buffer.from(key), Buffer.from(value)] as const);
}

export async function read(format: ImportFormat, file: string, options?: FormatOptions) {
  const pairs = await readBytes(format, file, options);
  return Object.fromEntries(pairs.map(([key, value]) => [String(key), String(value)]));
}

/** The data of the failure with which a file is refused. */
export function damageOf(format: ImportFormat, file: string): Promise<unknown> {
  return read(format, file).catch((error: unknown) => (isFailure(error) ? error.data : error));
}

export async function write(format: ExportFormat, pairs: readonly Pair[], options?: FormatOptions) {
  return writeAll(await writerOf(format), pairs, {}, options);
}

export async function writeTexts(format: ExportFormat, keys: Record<string, string>, prefix: string) {
  return String(
    await writeAll(await writerOf(format), Object.entries(keys), { prefix: Buffer.from(prefix) }),
  );
}
