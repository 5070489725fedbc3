import { plainOf } from '@shared/escaped-text';

interface Reading {
  /** See `plainOf`. */
  readonly plain: string | null;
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
  const reading = { plain: plainOf(value) };
  known.set(value, reading);
  characters += value.length;
  return reading;
}
