import { randomUUID } from 'node:crypto';
import {
  closeSync,
  fstatSync,
  fsync,
  mkdirSync,
  openSync,
  readSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { Failure } from '../../base/failure';
import { fileFailure, withFileFailures } from '../../base/files/file-failure';
import { PRIVATE_FILE, PRIVATE_FOLDER } from '../../base/files/modes';
import type { Row } from './row';
import { decodeRow, encodedSize, RowBuffer } from './row-codec';

/** What is written or read at once. A smaller spool needs no file. Bytes. */
const BLOCK = 64 * 1024;

/** Rows one after the other, in a file that only its owner can read. Fails as `fileFailure`. */
export class RowSpool {
  readonly #path: string;
  readonly #isTemporary: boolean;
  #file: number | null = null;
  #written = 0;
  /** Buffers are never filled twice, because rows that were read are views on them. */
  #tail = new RowBuffer(0);
  #window = { start: 0, bytes: Buffer.alloc(0) };

  private constructor(path: string, isTemporary: boolean) {
    this.#path = path;
    this.#isTemporary = isTemporary;
  }

  /** Its file loses its name as soon as it is open, so the system removes it even when the app is killed. */
  static temporary(folder: string): RowSpool {
    return new RowSpool(join(folder, `${randomUUID()}.tmp`), true);
  }

  static create(path: string): RowSpool {
    return new RowSpool(path, false);
  }

  static open(path: string): RowSpool {
    const spool = new RowSpool(path, false);
    try {
      spool.#file = openSync(path, 'r');
      spool.#written = fstatSync(spool.#file).size;
    } catch (error) {
      throw fileFailure(error, path, 'read');
    }
    return spool;
  }

  /** Bytes, and the offset of the next row. */
  get size(): number {
    return this.#written + this.#tail.used;
  }

  append(row: Row): void {
    const size = encodedSize(row);
    if (this.#tail.used + size > BLOCK) this.flush();
    const needed = this.#tail.used + size;
    if (needed > this.#tail.bytes.length)
      this.#tail = new RowBuffer(Math.max(needed, Math.min(2 * this.size, BLOCK)), this.#tail);
    this.#tail.append(row);
    if (this.#tail.used > BLOCK) this.flush();
  }

  /** The row at an offset, and the offset of the next one. */
  read(offset: number): { readonly row: Row; readonly next: number } {
    const length = this.#bytes(offset, 4).readUInt32LE(0);
    return { row: decodeRow(this.#bytes(offset, length)), next: offset + length };
  }

  flush(): void {
    if (this.#tail.used === 0) return;
    try {
      writeFileSync((this.#file ??= this.#create()), this.#tail.bytes.subarray(0, this.#tail.used));
    } catch (error) {
      throw fileFailure(error, this.#path, 'write');
    }
    this.#written += this.#tail.used;
    this.#tail = new RowBuffer(0);
  }

  /** Returns when all rows are on the disk. */
  async sync(): Promise<void> {
    this.flush();
    const file = this.#file;
    if (file !== null) await withFileFailures(this.#path, 'write', () => promisify(fsync)(file));
  }

  close(): void {
    if (this.#file !== null) closeSync(this.#file);
    this.#file = null;
  }

  #create(): number {
    mkdirSync(dirname(this.#path), { recursive: true, mode: PRIVATE_FOLDER });
    const file = openSync(this.#path, 'wx+', PRIVATE_FILE);
    if (this.#isTemporary) unlinkSync(this.#path);
    return file;
  }

  #bytes(offset: number, length: number): Buffer {
    if (offset >= this.#written)
      return this.#tail.bytes.subarray(offset - this.#written, offset - this.#written + length);
    const { start, bytes } = this.#window;
    if (offset >= start && offset + length <= start + bytes.length)
      return bytes.subarray(offset - start, offset - start + length);
    if (this.#file === null) throw new Failure('CHANGE_GONE', {});
    // The window begins at a whole block, so that reading backwards is as quick as reading forwards.
    const from = offset - (offset % BLOCK);
    const window = Buffer.allocUnsafeSlow(Math.max(2 * BLOCK, offset + length - from));
    const read = readSync(this.#file, window, 0, window.length, from);
    this.#window = { start: from, bytes: window.subarray(0, read) };
    if (from + read < offset + length)
      throw new Failure('FILE_UNUSABLE', { path: this.#path, code: 'EIO', detail: 'EOF' });
    return window.subarray(offset - from, offset - from + length);
  }
}
