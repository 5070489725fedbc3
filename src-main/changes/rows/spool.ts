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
import { EventLoopYielder } from '../../base/scheduling/slices';
import type { Row } from './row';
import { encodedSize, RowBuffer } from './row-codec';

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
  #window = { start: 0, rows: new RowBuffer(0) };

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
    const head = this.#holding(offset, 4);
    const length = head.rows.lengthAt(offset - head.start);
    const { start, rows } = this.#holding(offset, length);
    const row = rows.rowAt(offset - start);
    if (!row) throw this.#cutOff();
    return { row, next: offset + length };
  }

  /** Appends the rows of another spool as they are, in slices. */
  async appendAll(other: RowSpool, signal: AbortSignal): Promise<void> {
    this.flush();
    for (let offset = 0, yielder = new EventLoopYielder(); offset < other.size;) {
      const { start, rows } = other.#holding(offset, 1);
      this.#write(rows.bytes.subarray(offset - start, rows.used));
      offset = start + rows.used;
      if (yielder.isDue) await yielder.yieldNow(signal);
    }
  }

  flush(): void {
    if (this.#tail.used === 0) return;
    this.#write(this.#tail.bytes.subarray(0, this.#tail.used));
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

  #write(bytes: Uint8Array): void {
    try {
      writeFileSync((this.#file ??= this.#create()), bytes);
    } catch (error) {
      throw fileFailure(error, this.#path, 'write');
    }
    this.#written += bytes.length;
  }

  #create(): number {
    mkdirSync(dirname(this.#path), { recursive: true, mode: PRIVATE_FOLDER });
    const file = openSync(this.#path, 'wx+', PRIVATE_FILE);
    if (this.#isTemporary) unlinkSync(this.#path);
    return file;
  }

  /** A buffer that has these bytes, and the offset at which it starts. */
  #holding(offset: number, length: number): { readonly start: number; readonly rows: RowBuffer } {
    if (offset >= this.#written) return { start: this.#written, rows: this.#tail };
    const window = this.#window;
    if (offset >= window.start && offset + length <= window.start + window.rows.used) return window;
    if (this.#file === null) throw new Failure('CHANGE_GONE', {});
    // The window begins at a whole block, so that reading backwards is as quick as reading forwards.
    const start = offset - (offset % BLOCK);
    const rows = new RowBuffer(Math.max(2 * BLOCK, offset + length - start));
    rows.used = readSync(this.#file, rows.bytes, 0, rows.bytes.length, start);
    if (start + rows.used < offset + length) throw this.#cutOff();
    return (this.#window = { start, rows });
  }

  #cutOff(): Failure {
    return new Failure('FILE_UNUSABLE', { path: this.#path, code: 'EIO', detail: 'EOF' });
  }
}
