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

const STRING_OR_BRACE = /("[^"\\]*(?:\\.[^"\\]*)*")(\s*:)?|[{}]/g;

/** The first name that an object of valid JSON has twice, and its second position; null when there is none. */
export function repeatedName(json: string): { readonly name: string; readonly at: number } | null {
  const open: Set<string>[] = [];
  for (const { 0: token, 1: quoted = '', 2: colon, index } of json.matchAll(STRING_OR_BRACE)) {
    if (token === '{') open.push(new Set());
    else if (token === '}') open.pop();
    else if (colon) {
      const name = quoted.includes('\\') ? String(JSON.parse(quoted)) : quoted.slice(1, -1);
      if (open.at(-1)?.has(name)) return { name, at: index };
      open.at(-1)?.add(name);
    }
  }
  return null;
}
