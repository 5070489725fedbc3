/** What a number field holds: a number, a text that is not one (such as `1h`), or null when it is empty. */
export type TypedNumber = number | string | null;

/** Commas count only between thousands, as the app writes them. */
const NUMBER = /^-?(?:(?:\d+|[1-9]\d{0,2}(?:,\d{3})+)(?:\.\d*)?|\.\d+)$/;

/** Reads the text of a number field. It drops nothing but blanks at the ends. */
export function readNumber(text: string): TypedNumber {
  const trimmed = text.trim();
  if (trimmed === '') return null;
  const value = Number(trimmed.replaceAll(',', ''));
  return NUMBER.test(trimmed) && Number.isFinite(value) ? value : text;
}

/** The number in a field; null when it has none. */
export function numberIn(typed: TypedNumber): number | null {
  return typeof typed === 'number' ? typed : null;
}

/** Whether a field has a number from `min` to `max`. */
export function isBetween(typed: TypedNumber, min: number, max: number): typed is number {
  return typeof typed === 'number' && typed >= min && typed <= max;
}

/** As `isBetween`, for a whole number. */
export function isWhole(typed: TypedNumber, min: number, max = Infinity): typed is number {
  return isBetween(typed, min, max) && Number.isInteger(typed);
}
