import { fromText } from '@shared/bytes';
import { Failure } from '../../base/failure';

/** The bytes of an escaped text. ESCAPE_INVALID. */
export function bytesOf(text: string): Buffer {
  const parsed = fromText(text);
  if (!parsed.ok) throw new Failure('ESCAPE_INVALID', { position: parsed.at, found: parsed.found });
  return Buffer.from(parsed.bytes);
}

/**
 * Tests whole keys or values against an escaped text in which `*` stands for any bytes (`\x2a` is a star). It searches
 * each part once and never goes back, so no pattern can hold up the engine as a regular expression could.
 */
export function patternOf(text: string): (bytes: Buffer) => boolean {
  const [head = Buffer.alloc(0), ...middle] = text.split(/\*+/).map(bytesOf);
  const tail = middle.pop();
  if (!tail) return (bytes) => bytes.equals(head);
  return (bytes) => {
    const end = bytes.length - tail.length;
    let at = head.length;
    if (end < at || head.compare(bytes, 0, at) !== 0 || tail.compare(bytes, end) !== 0) return false;
    for (const part of middle) {
      const found = bytes.indexOf(part, at);
      if (found < 0) return false;
      at = found + part.length;
    }
    return at <= end;
  };
}
