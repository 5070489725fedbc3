import type { DamageReason } from '@shared/contract/base/key-file-reasons';
import type { FormatOptions } from '@shared/contract/key-formats';
import type { Pages } from '../../base/bytes/entry';

/** A key that a file holds, and the line where it begins, from 1. */
export interface FileEntry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly line: number;
}

/** A file for a reader. Its text is decoded from UTF-8 or UTF-16 and has no byte order mark. NOT_TEXT. */
export interface FileInput {
  readonly name: string;
  /** Bytes. */
  readonly size: number;
  /** The text in pieces of any size. Each call starts at the beginning. */
  text(): AsyncIterable<string>;
  /** All lines, also empty ones, some at a time and without LF or CRLF. A last line break starts no line. */
  lines(): AsyncIterable<readonly string[]>;
  /** The failure to throw for a damaged file. */
  damaged(line: number, reason: DamageReason): Error;
  /** Counts an entry that gives no key. */
  skip(): void;
  /** Notes the prefix that the file says was exported. */
  notePrefix(prefix: Uint8Array): void;
  /** Notes that the file says it has only some keys of its prefix. */
  notePartial(): void;
}

/** Gives a file's entries, some at a time, in any order. The caller sorts them, and refuses empty, repeated and masked keys. */
export type Reader = (input: FileInput, options: FormatOptions) => AsyncIterable<readonly FileEntry[]>;

/** What a writer knows of an export. */
export interface ExportInput {
  /** Whole keys in byte order. Each call starts at the beginning, and reads from the cluster again. */
  pages(): Pages;
  /** Every key begins with it. */
  readonly prefix: Uint8Array;
  readonly revision: bigint;
  /** In hex. */
  readonly clusterId: string | undefined;
  /** Whether values that hold secrets come masked. */
  readonly isMasked: boolean;
  /** Whether it has only some keys of the prefix: a selection, or those that the user may read. */
  readonly isPartial: boolean;
}

/** Gives a file's content, best one piece for each page. Text is written as UTF-8. FORMAT_CANNOT_HOLD. */
export type Writer = (input: ExportInput, options: FormatOptions) => AsyncIterable<string | Uint8Array>;
