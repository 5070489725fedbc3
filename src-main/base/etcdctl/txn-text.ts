import { toText } from '@shared/bytes';

/** One operation, as `etcdctl txn` reads it. */
export function operation(word: string, flags: readonly string[], args: readonly Uint8Array[]): string {
  const end = args.some((arg) => arg[0] === DASH) ? ['--'] : [];
  return [word, ...flags, ...end, ...args.map(quoted)].join(' ');
}

const DASH = 0x2d;

/** Finds the Go string literals in the text of a transaction, with what is between their quotes. */
export const LITERAL = /"([^"\\]*(?:\\.[^"\\]*)*)"/g;

/** Quotes bytes as Go quotes a string, which is what etcdctl parses: text as it is, any other byte as \xHH. */
export function quoted(bytes: Uint8Array): string {
  return `"${toText(bytes).replaceAll('"', '\\"')}"`;
}
