/** Larger values are not read, because that cannot be done in slices. Bytes. */
export const MOST_PARSED = 2 ** 20;

const STRING = /"[^"\\\0-\x1f]*(?:\\(?:["\\/bfnrt]|u[\da-fA-F]{4})[^"\\\0-\x1f]*)*"/y;
const OTHER_SCALAR = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null/y;
const STRING_OR_BLANKS = new RegExp(`(${STRING.source})|\\s+`, 'g');

/**
 * Reads the field at a path such as `spec.ports[0].name` or `labels["app.kubernetes.io/name"]`: the text of a string, and anything
 * else as it is written, without blanks. The result is null when the value is not JSON or lacks the field. Costs one pass over the
 * value. `JSON.parse` would round IDs of 64 bits, and block the engine with a value that has very many parts.
 */
export function fieldOf(path: string): (value: Buffer) => Buffer | null {
  const names = [...path.matchAll(/"([^"]*)"|[^.[\]]+/g)].map(([plain, quoted]) => quoted ?? plain);
  return (value) => {
    if (value.length > MOST_PARSED || !/^\s*([[{]|$)/.test(value.toString('latin1', 0, 8))) return null;
    const found = new Walk(value.toString(), names).field();
    if (found === null) return null;
    return Buffer.from(found.startsWith('"') ? unquoted(found) : found.replace(STRING_OR_BLANKS, '$1'));
  };
}

function unquoted(string: string): string {
  return string.includes('\\') ? String(JSON.parse(string)) : string.slice(1, -1);
}

/** Stands for an object among the open lists. */
const OBJECT = -1;

/** Goes through a JSON text once, without building its values. */
class Walk {
  #at = 0;
  /** The objects and lists around the position; for a list, the index of its next item. */
  readonly #open: number[] = [];
  /** How many of them are at a member that the path names. */
  #onPath = 0;

  constructor(
    private readonly text: string,
    private readonly names: readonly string[],
  ) {}

  /** The JSON at the path; null when there is none, or the text is not valid. Of members with the same name, the last counts. */
  field(): string | null {
    const open = this.#open;
    let [start, end] = [0, 0];
    do {
      if (open.length > 0 && !this.#member()) return null;
      const first = this.#peek();
      if (this.#onPath === open.length) [start, end] = [this.#at, 0];
      if (first === '{' || first === '[') {
        this.#at++;
        if (!this.#take(first === '{' ? '}' : ']')) {
          open.push(first === '{' ? OBJECT : 0);
          continue;
        }
      } else if (!this.#skip(first === '"' ? STRING : OTHER_SCALAR)) return null;
      // A value ends here, and with it each object or list in which no other one follows.
      for (;;) {
        if (this.#onPath === open.length && open.length === this.names.length) end = this.#at;
        if (open.length === 0 || this.#take(',')) break;
        if (!this.#take(open.pop() === OBJECT ? '}' : ']')) return null;
        this.#onPath = Math.min(this.#onPath, open.length);
      }
    } while (open.length > 0);
    return this.#peek() === undefined && end > 0 ? this.text.slice(start, end) : null;
  }

  /** Moves to the value of the next member or item. False when the text is not valid there. */
  #member(): boolean {
    const level = this.#open.length - 1;
    const index = this.#open[level] ?? OBJECT;
    this.#onPath = Math.min(this.#onPath, level);
    const wanted = this.#onPath === level ? this.names[level] : undefined;
    if (index !== OBJECT) {
      this.#open[level] = index + 1;
      if (wanted !== undefined && wanted === String(index)) this.#onPath++;
      return true;
    }
    this.#peek();
    const from = this.#at;
    if (!this.#skip(STRING)) return false;
    if (wanted !== undefined && wanted === unquoted(this.text.slice(from, this.#at))) this.#onPath++;
    return this.#take(':');
  }

  /** Skips blanks, and returns the character after them. */
  #peek(): string | undefined {
    let next = this.text[this.#at];
    while (next === ' ' || next === '\n' || next === '\r' || next === '\t') next = this.text[++this.#at];
    return next;
  }

  #take(sign: string): boolean {
    if (this.#peek() !== sign) return false;
    this.#at++;
    return true;
  }

  #skip(token: RegExp): boolean {
    token.lastIndex = this.#at;
    if (!token.test(this.text)) return false;
    this.#at = token.lastIndex;
    return true;
  }
}
