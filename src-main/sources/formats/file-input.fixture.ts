import type { FormatOptions } from '@shared/contract/key-formats';
import type { Entry } from '../../base/bytes/entry';
import { TextInput } from './text-input';
import type { ExportInput, FileEntry, Reader, Writer } from './format';

type Content = string | Uint8Array;

/** A file whose bytes come in small pieces, which cut through lines and characters. */
export function inputOf(content: Content, name = 'keys', piece = 7): TextInput {
  const bytes = Buffer.from(content);
  return new TextInput(name, bytes.length, function* () {
    for (let at = 0; at < bytes.length; at += piece) yield bytes.subarray(at, at + piece);
  });
}

export async function readAll(
  read: Reader,
  content: Content,
  options: FormatOptions = {},
): Promise<FileEntry[]> {
  const entries: FileEntry[] = [];
  for await (const batch of read(inputOf(content), options)) entries.push(...batch);
  return entries;
}

/** The file that a writer makes of pairs, which it gets in byte order and two at a time. */
export async function writeAll(
  write: Writer,
  pairs: readonly (readonly [key: Content, value: Content, lease?: bigint])[],
  about: Partial<ExportInput> = {},
  options: FormatOptions = {},
): Promise<Buffer> {
  const numbers = { createRevision: 2n, modRevision: 3n, version: 2n };
  const entries: Entry[] = pairs
    .map(([key, value, lease = 0n]) => ({
      key: Buffer.from(key),
      value: Buffer.from(value),
      lease,
      ...numbers,
    }))
    .sort((a, b) => Buffer.compare(a.key, b.key));
  async function* pages() {
    for (let at = 0; at < entries.length; at += 2) yield await Promise.resolve(entries.slice(at, at + 2));
  }
  const input = {
    pages,
    prefix: new Uint8Array(),
    revision: 3n,
    clusterId: 'cdf818194e3a8c32',
    isMasked: false,
    isPartial: false,
  };
  const pieces: Buffer[] = [];
  for await (const piece of write({ ...input, ...about }, options)) pieces.push(Buffer.from(piece));
  return Buffer.concat(pieces);
}
