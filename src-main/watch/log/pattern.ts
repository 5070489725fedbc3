import { fromText } from '@shared/bytes';
import { Failure } from '../../base/failure';
import { exactNeedle } from '../../base/search/needle';

/** The bytes of an escaped text. ESCAPE_INVALID. */
export function bytesOf(text: string): Buffer {
  const parsed = fromText(text);
  if (!parsed.ok) throw new Failure('ESCAPE_INVALID', { position: parsed.at, found: parsed.found });
  return Buffer.from(parsed.bytes);
}

/** Tests whether keys or values contain these bytes, in linear time. */
export function containing(sought: Uint8Array, needleOf = exactNeedle): (bytes: Buffer) => boolean {
  const needle = needleOf(sought);
  return (bytes) => needle.search(bytes)(0) !== null;
}

/**
 * Tests whole keys or values against an escaped text in which `*` stands for any bytes (`\x2a` is a star). It searches
 * each part once and never goes back, so no pattern can hold up the engine as a regular expression could.
 */
export function patternOf(text: string): (bytes: Buffer) => boolean {
  const [head = Buffer.alloc(0), ...middle] = text.split(/\*+/).map(bytesOf);
  const tail = middle.pop();
  if (!tail) return (bytes) => bytes.equals(head);
  const needles = middle.map(exactNeedle);
  return (bytes) => {
    const end = bytes.length - tail.length;
    let at = head.length;
    if (end < at || head.compare(bytes, 0, at) !== 0 || tail.compare(bytes, end) !== 0) return false;
    for (const needle of needles) {
      const found = needle.search(bytes)(at);
      if (!found) return false;
      at = found.to;
    }
    return at <= end;
  };
}
