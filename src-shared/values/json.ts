/** The opening quote of a value that is a short string of digits. */
const DIGITS = /(?<!\\)"(?=(?:\d|\\u003\d){1,10}"(?!\s*:))/g;

/** How many values of a JSON text are short strings of digits. */
export function digitStringsIn(text: string): number {
  return text.match(DIGITS)?.length ?? 0;
}

/** `JSON.parse` with an unknown result. */
export function parseJson(text: string): unknown {
  return JSON.parse(text);
}

/** The value of a JSON text; undefined when the text is not JSON. */
export function jsonOf(text: string | null): unknown {
  try {
    return JSON.parse(text ?? '');
  } catch {
    return undefined;
  }
}

/** Whether a text is strict JSON. */
export function isJson(text: string): boolean {
  return jsonOf(text) !== undefined;
}
