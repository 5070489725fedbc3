/** Larger values are not parsed, because that cannot be done in slices. Bytes. */
export const MOST_PARSED = 2 ** 20;
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/**
 * Reads the field at a path such as `spec.ports[0].name` or `labels["app.kubernetes.io/name"]`: a string or a number as it is written,
 * anything else as JSON. The result is null when the value is not JSON or lacks the field.
 */
export function fieldOf(path: string): (value: Buffer) => Buffer | null {
  const names = [...path.matchAll(/"([^"]*)"|[^.[\]]+/g)].map(([plain, quoted]) => quoted ?? plain);
  const find = (json: string) => names.reduce<unknown>(partOf, JSON.parse(json));
  return (value) => {
    // Saves most values that are not JSON the cost of an exception.
    if (value.length > MOST_PARSED || !/^\s*([[{]|$)/.test(value.toString('latin1', 0, 8))) return null;
    try {
      const text = value.toString();
      const parsed = find(text);
      // JSON.parse rounds IDs of 64 bits.
      if (parsed instanceof Object)
        return Buffer.from(unmarked(JSON.stringify(find(text.replace(STRING_OR_NUMBER, marked)))));
      const found = typeof parsed === 'number' ? find(text.replace(STRING_OR_NUMBER, asString)) : parsed;
      if (found === undefined) return null;
      return Buffer.from(typeof found === 'string' ? found : JSON.stringify(found));
    } catch {
      return null;
    }
  };
}

function asString(token: string): string {
  return token.startsWith('"') ? token : `"${token}"`;
}

/** A long number as a string that starts with NUL, for its way through JSON.parse. */
function marked(token: string): string {
  return /^-?\d{16,}$/.test(token) ? `"\\u0000${token}"` : token;
}

function unmarked(json: string): string {
  return json.replace(/"\\u0000(-?\d{16,})"/g, '$1');
}

function partOf(whole: unknown, name: string): unknown {
  const hasIt = typeof whole === 'object' && whole !== null && Object.hasOwn(whole, name);
  return hasIt ? Reflect.get(whole, name) : undefined;
}
