/** A key with its value. An entry of a file has 0 for all four numbers. */
export interface Entry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly lease: bigint;
  readonly createRevision: bigint;
  readonly modRevision: bigint;
  readonly version: bigint;
}

/** Whole keys in byte order, each once. No page is empty. Bytes are views on a larger buffer: copy what you keep. */
export type Pages = AsyncIterable<readonly Entry[]>;
