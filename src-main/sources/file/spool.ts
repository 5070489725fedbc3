import { type FileHandle, open, rm } from 'node:fs/promises';
import { withFileFailures } from '../../base/files/file-failure';
import { PRIVATE_FILE } from '../../base/files/modes';
import type { Entry } from '../../base/bytes/entry';
import type { FileEntry } from '../formats/format';

/** Some entries in a spool. */
export interface Block {
  readonly offset: number;
  readonly size: number;
}

/** Before each entry stand the lengths of its key and its value, and its line. Bytes. */
const HEAD = 12;

/** A private temporary file of entries. It has no name on disk, so even a kill of the app leaves nothing behind. */
export class EntrySpool {
  #size = 0;

  private constructor(
    private readonly path: string,
    private readonly handle: FileHandle,
  ) {}

  static open(path: string): Promise<EntrySpool> {
    return withFileFailures(path, 'write', async () => {
      const handle = await open(path, 'wx+', PRIVATE_FILE);
      await rm(path);
      return new EntrySpool(path, handle);
    });
  }

  async write(entries: readonly FileEntry[]): Promise<Block> {
    const size = entries.reduce((sum, { key, value }) => sum + HEAD + key.length + value.length, 0);
    const bytes = Buffer.allocUnsafe(size);
    let at = 0;
    for (const { key, value, line } of entries) {
      bytes.writeUInt32LE(key.length, at);
      bytes.writeUInt32LE(value.length, at + 4);
      bytes.writeUInt32LE(line, at + 8);
      bytes.set(key, at + HEAD);
      bytes.set(value, at + HEAD + key.length);
      at += HEAD + key.length + value.length;
    }
    await withFileFailures(this.path, 'write', () => this.handle.writeFile(bytes));
    this.#size += size;
    return { offset: this.#size - size, size };
  }

  async read({ offset, size }: Block): Promise<(Entry & FileEntry)[]> {
    const bytes = Buffer.allocUnsafeSlow(size);
    await withFileFailures(this.path, 'read', () => this.handle.read(bytes, 0, size, offset));
    const { buffer } = bytes;
    const entries = [];
    for (let at = 0; at < size;) {
      const key = new Uint8Array(buffer, at + HEAD, bytes.readUInt32LE(at));
      const value = new Uint8Array(buffer, at + HEAD + key.length, bytes.readUInt32LE(at + 4));
      const line = bytes.readUInt32LE(at + 8);
      entries.push({ key, value, line, lease: 0n, createRevision: 0n, modRevision: 0n, version: 0n });
      at += HEAD + key.length + value.length;
    }
    return entries;
  }

  dispose(): Promise<void> {
    return this.handle.close();
  }
}
