import { createWriteStream, type WriteStream } from 'node:fs';
import type { FailureCode } from '@shared/contract/base/failures';
import type { WorkloadPlan } from '@shared/contract/workload';
import { CompressedPage } from '../base/bytes/compressed-page';
import { PRIVATE_FILE } from '../base/files/modes';

/** About 200,000 operations. Bytes. */
const MAX_BYTES = 32 * 2 ** 20;
/** What a line takes, about. */
const LINE_BYTES = 170;

/** The first line of a history. */
export interface HistoryHead {
  readonly format: 1;
  readonly id: string;
  readonly prefix: string;
  readonly plan: WorkloadPlan;
  /** ISO 8601: time 0 of the lines below. */
  readonly startedAt: string;
}

/** An operation that was sent. Times are milliseconds since the start, by a monotonic clock. */
export interface HistoryLine {
  readonly client: number;
  readonly endpoint: string;
  readonly operation: 'get' | 'put';
  /** Without the prefix. */
  readonly key: string;
  /** What was written or read: the value up to its first space, which no other write has. null when there was no key. */
  readonly value: string | null;
  /** The value that a compare-and-swap replaced. A swap that found another value counts as a read of it. */
  readonly expected?: string;
  readonly sentAt: number;
  readonly answeredAt: number;
  /** `unknown` is a write that may have happened, or may still happen. */
  readonly outcome: 'ok' | 'failed' | 'unknown';
  /** That of the write, or the one at which the key was read; null without an answer. Decimal. */
  readonly revision: string | null;
  /** Why it failed; null when it did not. */
  readonly failure: FailureCode | null;
}

/** The value that an operation found; undefined for a write that does not compare. */
export function seenBy({ operation, value, expected }: HistoryLine): string | null | undefined {
  return operation === 'get' ? value : expected;
}

/** The last line; missing when the app was killed. */
export interface HistoryEnd {
  /**
   * Whether the file has every operation. Else it was full at some time, and has every operation that was sent before;
   * reads among them may show later writes.
   */
  readonly complete: boolean;
}

/**
 * A workload's operations in a file, for a checker to read: a line of JSON for each, in the order of their answers, between a
 * `HistoryHead` and a `HistoryEnd`. A file that cannot be written does not disturb the workload.
 */
export class History {
  readonly #file: WriteStream;
  readonly #maxBytes: number;
  #page = new CompressedPage<HistoryLine>();
  readonly #pages = new Set<CompressedPage<HistoryLine>>();
  #bytes = 0;
  #complete = true;

  constructor(path: string, head: HistoryHead, maxBytes = MAX_BYTES) {
    this.#maxBytes = maxBytes;
    this.#file = createWriteStream(path, { flags: 'wx', mode: PRIVATE_FILE });
    this.#file.on('error', () => undefined);
    this.#write(head);
  }

  /** Whether there is room for an operation that is sent now. `add` always takes one that was sent while there was. */
  hasRoom(): boolean {
    if (this.#bytes >= this.#maxBytes) this.#complete = false;
    return this.#complete;
  }

  add(line: HistoryLine): void {
    this.#page = this.#page.turnIfFull();
    this.#pages.add(this.#page);
    this.#page.add(line, LINE_BYTES);
    this.#write(line);
  }

  /** All that were added, whatever became of the file. */
  lines(): readonly HistoryLine[] {
    return [...this.#pages].flatMap(({ items }) => items);
  }

  /** Resolves when the file is closed, with whether it was asked to take every operation. */
  async end(): Promise<boolean> {
    this.#write({ complete: this.#complete });
    this.#file.end();
    if (!this.#file.closed) await new Promise<void>((resolve) => this.#file.once('close', () => resolve()));
    return this.#complete;
  }

  #write(line: HistoryHead | HistoryLine | HistoryEnd): void {
    if (this.#file.destroyed) return;
    const text = `${JSON.stringify(line)}\n`;
    this.#bytes += text.length;
    this.#file.write(text);
  }
}
