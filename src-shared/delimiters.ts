import { bytesEqual } from './bytes';

/** How many delimiters a tree has at most. */
export const MAX_DELIMITERS = 8;

/** The delimiter that a path ends with. */
export function endingOf(path: Uint8Array, delimiters: readonly Uint8Array[]): Uint8Array | undefined {
  return delimiters.find((delimiter) => bytesEqual(path.subarray(-delimiter.length), delimiter));
}

/** Whether a delimiter contains a shorter one, which would split it. */
export function containsDelimiter(long: Uint8Array, short: Uint8Array): boolean {
  return (
    long.length > short.length &&
    long.some((_, at) => bytesEqual(long.subarray(at, at + short.length), short))
  );
}
