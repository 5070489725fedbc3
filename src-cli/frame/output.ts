import { visibleLine, visibleText } from '@shared/visible-text';

/** What a command needs of stdout and stderr. */
export interface Stream {
  readonly isTTY?: boolean;
  readonly columns?: number;
  write(text: string): unknown;
}

/** Why a command could not run. */
export interface Problem {
  readonly code: string;
  readonly message: string;
  /** What to do about it. */
  readonly next: string;
  readonly data?: unknown;
}

/** Goes to the start of the line, and erases it. */
const ERASE_LINE = '\r\x1b[K';

/**
 * All that a command prints. Results go to stdout, and everything else to stderr. Text may come from a server or a file,
 * so characters that would drive the terminal are written out.
 */
export class Output {
  #showsProgress = false;

  constructor(
    readonly isJson: boolean,
    private readonly stdout: Stream = process.stdout,
    private readonly stderr: Stream = process.stderr,
  ) {}

  /** Prints a result: `data` as one line of JSON with --json, or else the text. Only the text may load wording. */
  async result(data: unknown, text: () => string | Promise<string>): Promise<void> {
    if (this.isJson) this.json(data);
    else this.line(await text());
  }

  /** Prints text on stdout, with a line end. */
  line(text: string): void {
    this.#write(this.stdout, visibleText(text));
  }

  /** Prints one line of JSON on stdout. A bigint becomes a string. */
  json(data: unknown): void {
    this.#write(this.stdout, toJson(data));
  }

  /** Prints a remark for people on stderr. With --json, stderr has only JSON, so the remark is `{"note": …}`. */
  note(text: string): void {
    this.#write(this.stderr, this.isJson ? toJson({ note: text }) : visibleText(text));
  }

  problem(error: Problem): void {
    if (this.isJson) this.#write(this.stderr, toJson({ error }));
    else this.note([error.message, error.next].filter(Boolean).join('\n'));
  }

  /** Shows what is going on, on a terminal only, until anything else is printed. */
  progress(text: string): void {
    if (!this.stderr.isTTY || process.env['TERM'] === 'dumb') return;
    // A line that wraps could not be erased.
    const room = this.stderr.columns ? this.stderr.columns - 1 : undefined;
    this.stderr.write(`${ERASE_LINE}${visibleLine(text).slice(0, room)}`);
    this.#showsProgress = true;
  }

  endProgress(): void {
    if (this.#showsProgress) this.stderr.write(ERASE_LINE);
    this.#showsProgress = false;
  }

  #write(stream: Stream, text: string): void {
    this.endProgress();
    stream.write(`${text}\n`);
  }
}

/** JSON leaves C1 controls and reordering characters as they are. Escaped, they parse to the same text. */
function toJson(data: unknown): string {
  const json = JSON.stringify(data, (_, value: unknown) =>
    typeof value === 'bigint' ? String(value) : value,
  );
  if (visibleLine(json) === json) return json;
  return json.replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
