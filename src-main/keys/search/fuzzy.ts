import { MAX_PATH } from '@shared/contract/keys';
import type { KeyIndex } from '../index/key-index';
import { allKeys } from '../source/source';
import { type Run, walk } from './walk';

const MAX_RESULTS = 50;
/** Points of a character that follows the one before, that starts a word, and that ends the key. */
const [ADJACENT, WORD_START, KEY_END] = [4, 3, 2];
/** Places that are tried for the last character, from the end of the key. */
const TRIES = 4;

const lower = Uint8Array.from({ length: 256 }, (_, byte) =>
  byte >= 0x41 && byte <= 0x5a ? byte + 0x20 : byte,
);
const inWord = Uint8Array.from(lower, (byte) => Number(/[a-z\d\x80-\xff]/.test(String.fromCharCode(byte))));

/**
 * The best keys that have the typed bytes in their order, best first; of equals, the shorter. Ignores blanks, and the case
 * of ASCII letters. Looks at every key, in slices.
 */
export async function fuzzyKeys(
  index: KeyIndex,
  typed: Uint8Array,
  signal?: AbortSignal,
): Promise<Uint8Array[]> {
  const sought = Uint8Array.from(
    typed.filter((byte) => byte !== 0x20),
    (byte) => lower[byte] ?? 0,
  );
  const best: { key: Uint8Array; score: number }[] = [];
  const take = ({ chunk, from, to }: Run) => {
    for (let at = from; at < to; at++) {
      const score = scoreOf(sought, chunk.bytes, chunk.start(at), chunk.end(at));
      if (score <= (best[MAX_RESULTS - 1]?.score ?? 0)) continue;
      best.splice(best.findLastIndex((each) => each.score >= score) + 1, 0, { key: chunk.key(at), score });
      best.length = Math.min(best.length, MAX_RESULTS);
    }
    return 'more' as const;
  };
  const slices = walk(index, allKeys, signal, take);
  while (!(await slices.next()).done);
  const exact = typed.length <= MAX_PATH && index.has(typed) ? [typed] : [];
  return [...exact, ...best.map(({ key }) => key).filter((key) => Buffer.compare(key, typed) !== 0)];
}

/** The score of the key `[start, end)`; 0 when it does not match. It matches from the end, where keys differ most. */
function scoreOf(sought: Uint8Array, bytes: Uint8Array, start: number, end: number): number {
  if (end - start > MAX_PATH) return 0;
  let best = 0;
  for (let tries = 0, limit = end; tries < TRIES; tries++) {
    let points = 1 / (end - start + 1);
    let after = limit;
    for (let next = sought.length - 1; next >= 0; next--) {
      const wanted = sought[next];
      let at = after - 1;
      while (at >= start && lower[bytes[at] ?? 0] !== wanted) at--;
      if (at < start) return best;
      if (next === sought.length - 1) limit = at;
      else if (at === after - 1) points += ADJACENT;
      if (at === start || inWord[bytes[at - 1] ?? 0] === 0) points += WORD_START;
      if (at === end - 1) points += KEY_END;
      after = at;
    }
    best = Math.max(best, points);
  }
  return best;
}
