import type { DamageReason } from '@shared/contract/base/key-file-reasons';
import { textDecoderFor } from '@shared/text-file';
import { Failure } from '../../base/failure';
import type { FileInput } from './format';

/** Room for a value of 10 MiB, the most that etcd advises, with an escape of six characters for each byte. Characters. */
const MAX_LINE = 64 * 2 ** 20;

/** Gives a reader the text of a file's bytes, and keeps what the reader notes. */
export class TextInput implements FileInput {
  skipped = 0;
  isPartial = false;
  prefix: Uint8Array | null = null;

  constructor(
    readonly name: string,
    readonly size: number,
    private readonly bytes: () => AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  ) {}

  async *text(): AsyncGenerator<string> {
    let decoder: Decoder | undefined;
    for await (const piece of this.bytes()) {
      decoder ??= textDecoderFor(piece, { fatal: true });
      yield this.#decoded(decoder, piece);
    }
    if (decoder) this.#decoded(decoder);
  }

  async *lines(): AsyncGenerator<readonly string[]> {
    let [rest, given] = ['', 0];
    for await (const text of this.text()) {
      const lines = text.split('\n');
      lines[0] = rest + (lines[0] ?? '');
      rest = lines.pop() ?? '';
      given += lines.length;
      if (lines.length > 0) yield lines.map(withoutReturn);
      if (rest.length > MAX_LINE) throw this.damaged(given + 1, 'tooLong');
    }
    if (rest !== '') yield [withoutReturn(rest)];
  }

  damaged(line: number, reason: DamageReason): Error {
    return new Failure('KEY_FILE_DAMAGED', { name: this.name, line, reason });
  }

  skip(): void {
    this.skipped++;
  }

  notePrefix(prefix: Uint8Array): void {
    this.prefix = prefix;
  }

  notePartial(): void {
    this.isPartial = true;
  }

  /** Without a piece, checks that the file does not end inside a character. */
  #decoded(decoder: Decoder, piece?: Uint8Array): string {
    let text: string | null;
    try {
      text = decoder.decode(piece, { stream: piece !== undefined });
    } catch {
      text = null;
    }
    // UTF-16 without its mark can be valid UTF-8, in which every other character is NUL.
    if (text === null || text.includes('\0')) throw new Failure('NOT_TEXT', { path: this.name });
    return text;
  }
}

type Decoder = ReturnType<typeof textDecoderFor>;

function withoutReturn(line: string): string {
  return line.endsWith('\r') ? line.slice(0, -1) : line;
}
