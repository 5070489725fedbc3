import { hasCapital } from '@shared/bytes';
import { bytesOf, globRegex, singleWildcardsIn } from './glob';
import { caselessNeedle, exactNeedle } from './needle';

/** Tests whether keys or values contain these bytes, in linear time. */
export function containing(sought: Uint8Array, needleOf = exactNeedle): (bytes: Buffer) => boolean {
  const needle = needleOf(sought);
  return (bytes) => needle.search(bytes)(0) !== null;
}

/** As `containing`, for what a user has typed into a search: case counts only if it has a capital. */
export function searchingFor(typed: Uint8Array): (bytes: Buffer) => boolean {
  return containing(typed, hasCapital(typed) ? exactNeedle : caselessNeedle);
}

/**
 * Tests whole keys or values against a glob (see `globRegex`). With stars alone it takes linear time, however long the glob is:
 * it searches each part once and never goes back.
 */
export function patternOf(text: string): (bytes: Buffer) => boolean {
  if (singleWildcardsIn(text) > 0) {
    const regex = globRegex(text, true);
    return (bytes) => regex.test(bytes.toString('latin1'));
  }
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
