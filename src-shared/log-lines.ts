import { textDecoderFor } from './text-file';

/** etcd's lines in one import, at most: all of them are in memory meanwhile. */
export const MAX_LINES = 300_000;
/** Lines of other programs, at most. They are not kept, but each can take 10 µs. */
const MAX_OTHER_LINES = 1_000_000;

const ETCD = /\{\\?"(?:level|ts)\\?":| etcd(?:\[\d+\])?: |:\d\d(?:\.\d{6} [A-Z] \|| [A-Z]+:) /;

/** A quick guess whether a line is etcd's, in JSON or in plain text. */
export function looksLikeEtcd(line: string): boolean {
  return ETCD.test(line);
}

/** Counts the lines of an import without parsing them. */
export class LineCount {
  #ofEtcd = 0;
  #others = 0;

  add(line: string): void {
    if (looksLikeEtcd(line)) this.#ofEtcd++;
    else if (line.trim() !== '') this.#others++;
  }

  get isTooHigh(): boolean {
    return this.#ofEtcd > MAX_LINES || this.#others > MAX_OTHER_LINES;
  }
}

/** Turns the parts of a text file into lines. For the encoding and `fatal`, see `textDecoderFor`. */
export class LineDecoder {
  /** The unfinished line. */
  rest = '';
  #decoder: ReturnType<typeof textDecoderFor> | undefined;

  constructor(private readonly options: { readonly fatal: boolean }) {}

  /** The lines that end in `chunk`. */
  push(chunk: Uint8Array): readonly string[] {
    this.#decoder ??= textDecoderFor(chunk, this.options);
    const [first = '', ...others] = this.#decoder.decode(chunk, { stream: true }).split('\n');
    const lines = [this.rest + first, ...others];
    this.rest = lines.pop() ?? '';
    return lines;
  }
}
