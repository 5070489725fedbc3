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
