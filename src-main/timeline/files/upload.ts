import { MAX_IMPORTED } from '@shared/contract/timeline';
import { Failure } from '../../base/failure';
import type { Disposable } from '../../base/lifecycle';

export interface UploadedFile {
  readonly name: string;
  readonly chunks: Buffer[];
}

/** An upload whose window has gone is forgotten after this time. Milliseconds. */
const ABANDONED_MS = 60_000;

/** The files that a window is sending, one upload at a time. */
export class Upload implements Disposable {
  readonly #files = new Map<number, UploadedFile>();
  #id: string | null = null;
  #bytes = 0;
  #timer: NodeJS.Timeout | undefined;

  /** `offset` counts the bytes of all files before; 0 begins an upload. Throws IMPORT_REFUSED. */
  add({
    id,
    file,
    name,
    offset,
    bytes,
  }: {
    id: string;
    file: number;
    name: string;
    offset: number;
    bytes: Uint8Array;
  }): void {
    if (offset === 0) {
      this.dispose();
      this.#id = id;
      this.#timer = setTimeout(() => this.dispose(), ABANDONED_MS).unref();
    }
    if (id !== this.#id || offset !== this.#bytes)
      throw new Failure('IMPORT_REFUSED', { why: 'interrupted' });
    if (offset + bytes.length > MAX_IMPORTED) throw new Failure('IMPORT_REFUSED', { why: 'too-large' });
    const known = this.#files.get(file) ?? { name, chunks: [] };
    known.chunks.push(Buffer.from(bytes));
    this.#files.set(file, known);
    this.#bytes += bytes.length;
    this.#timer?.refresh();
  }

  /** Ends the upload. Throws IMPORT_REFUSED when another has replaced it. */
  take(id: string): readonly UploadedFile[] {
    if (id !== this.#id) throw new Failure('IMPORT_REFUSED', { why: 'interrupted' });
    const files = [...this.#files.values()];
    this.dispose();
    return files;
  }

  dispose(): void {
    clearTimeout(this.#timer);
    this.#files.clear();
    this.#id = null;
    this.#bytes = 0;
  }
}
