import { escapedOf, plainOf } from '@shared/patterns/text';
import { maskSecrets } from '@shared/values/secrets';

interface Reading {
  /** See `plainOf`. */
  readonly plain: string | null;
  /** Escaped, with its secrets masked; null when it has none. */
  readonly masked: string | null;
}

/** The largest configuration fits twice, in escaped characters. */
const LIMITS = { values: 10_000, characters: 2 ** 23 };
const known = new Map<string, Reading>();
let characters = 0;

/** Reads an escaped value, and remembers it, because each state brings all values again. */
export function readingOf(value: string | null): Reading {
  value ??= '';
  const found = known.get(value);
  if (found) return found;
  if (known.size > LIMITS.values || characters > LIMITS.characters) {
    known.clear();
    characters = 0;
  }
  const reading = read(value);
  known.set(value, reading);
  characters += value.length;
  return reading;
}

/** Whether an escaped value has a secret that Quorate recognises. */
export function hasSecret(value: string | null): boolean {
  return readingOf(value).masked !== null;
}

function read(value: string): Reading {
  const plain = plainOf(value);
  const masked = maskSecrets(plain ?? value);
  if (masked === (plain ?? value)) return { plain, masked: null };
  return { plain, masked: plain === null ? masked : escapedOf(masked) };
}
