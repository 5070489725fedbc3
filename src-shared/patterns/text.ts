import { fromText, toText } from '../bytes';

/** The bytes of a text that `toText` wrote, or that the contract has checked. */
export function bytesOf(escaped: string): Uint8Array {
  const parsed = fromText(escaped);
  if (!parsed.ok) throw new TypeError(escaped);
  return parsed.bytes;
}

/** A value as a program reads it, with its line breaks and backslashes; null when it is not UTF-8. */
export function plainOf(escaped: string): string | null {
  try {
    return escaped.replace(/\\\\|(?:\\x[\da-f]{2})+/gi, (run) =>
      run === '\\\\' ? '\\' : decodeURIComponent(run.replaceAll('\\x', '%')),
    );
  } catch {
    return null;
  }
}

/** The other way round. Half a surrogate pair becomes U+FFFD. */
export function escapedOf(plain: string): string {
  return toText(bytesOf(plain.replace(/\p{Cs}/gu, '\ufffd').replaceAll('\\', '\\\\')));
}

/** undefined when the text is not JSON. */
export function jsonOf(plain: string | null): unknown {
  try {
    return JSON.parse(plain ?? '');
  } catch {
    return undefined;
  }
}
