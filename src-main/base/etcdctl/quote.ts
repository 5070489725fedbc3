import { toText } from '@shared/bytes';

/**
 * One word of a bash or zsh command line with exactly these bytes, on one line: unquoted, in `'...'` (any POSIX
 * shell), or in `$'...'` for bytes that are not printable text. null when it has a NUL, which no argument can
 * hold.
 *
 * It means the same at a prompt and in a script: it has no quotes inside quotes, which some shells miscount when
 * they look for a `!` of their history. Pasted into fish or PowerShell it may mean other bytes, but its quotes end in the same place.
 */
export function quoteWord(word: string | Uint8Array): string | null {
  const bytes = bytesOf(word);
  if (bytes.includes(0)) return null;
  const text = toText(bytes);
  if (plain.test(text)) return text;
  const inner = escaped(text, (byte) => short.get(byte) ?? `\\x${hex(byte)}`);
  return inner.includes('\\') ? `$'${inner}'` : `'${inner}'`;
}

/**
 * A `printf` that prints exactly these bytes, including NUL. It is POSIX and built into every shell, so any length
 * works.
 */
export function printfOf(data: string | Uint8Array): string {
  return `printf ${quotedFormat(data)}`;
}

/** Any bytes as a quoted format of `printf`. */
export function quotedFormat(data: string | Uint8Array): string {
  // Always three digits, because a following digit would become part of a shorter one.
  const octal = (byte: number) => short.get(byte) ?? `\\${byte.toString(8).padStart(3, '0')}`;
  const format = escaped(toText(bytesOf(data)), octal).replaceAll('%', '%%');
  // A leading dash would make it an option.
  return `'${format.startsWith('-') ? `\\055${format.slice(1)}` : format}'`;
}

export function bytesOf(data: string | Uint8Array): Uint8Array {
  return typeof data === 'string' ? new TextEncoder().encode(data) : data;
}

/** Words that no shell treats specially; zsh would take a leading `=` for a path, and PowerShell a leading `@` for a variable. */
const plain = /^[a-z\d_./:,+-][a-z\d_./:,@+=-]*$/i;

const short = new Map([
  [0x09, '\\t'],
  [0x0a, '\\n'],
  [0x0d, '\\r'],
]);

/**
 * Rewrites a text of `toText`: its escaped bytes, backslashes and quotes become what `write` returns for their bytes. PowerShell
 * also ends a string at a typographic quote, and fish reads a doubled backslash as one.
 */
function escaped(text: string, write: (byte: number) => string): string {
  return text.replace(/\\x([\da-f]{2})|\\\\|['\u2018-\u201b]/g, (found: string, code?: string) => {
    if (code !== undefined) return write(Number.parseInt(code, 16));
    return Array.from(bytesOf(found.charAt(0)), write).join('');
  });
}

function hex(byte: number): string {
  return byte.toString(16).padStart(2, '0');
}
