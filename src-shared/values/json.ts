/** The opening quote of a value that is a short string of digits. V8 keeps such names as numbers, so they are harmless. */
const DIGITS = /(?<!\\)"(?=(?:\d|\\u003\d){1,10}"(?!\s*:))/g;
/** No text contains it, because it is random and never leaves this module. */
const MARK = `mark${Math.random().toString(36)}`;

/** V8 hashes a longer string by its length alone, so all such names collide. Characters. */
const LONGEST_NAME = 16_383;

/**
 * `JSON.parse` for a text that somebody else wrote. V8's parser enters short strings into one table for the whole process, and hashes
 * digits without a seed. So chosen ones collide, also across texts: ten values of 100 kB froze a window for 16 s. A mark keeps them out
 * of that table. Throws a SyntaxError, which tells no position; also for a name above 16,383 characters.
 */
export function parseJson(text: string): unknown {
  try {
    const safe = marked(text);
    const whole: unknown = JSON.parse(safe);
    return safe.length === text.length ? whole : unmarked(whole);
  } catch {
    throw new SyntaxError('JSON');
  }
}

/** As `parseJson`, but returns undefined when the text is not JSON. */
export function jsonOf(text: string | null): unknown {
  try {
    return parseJson(text ?? '');
  } catch {
    return undefined;
  }
}

/** Whether a text is JSON. Cheaper than `jsonOf`. */
export function isJson(text: string): boolean {
  try {
    JSON.parse(marked(text));
    return true;
  } catch {
    return false;
  }
}

/** How many strings of a JSON text could collide in `JSON.parse`. For a text that a library will parse. */
export function digitStringsIn(text: string): number {
  return text.match(DIGITS)?.length ?? 0;
}

function marked(text: string): string {
  if (text.length > LONGEST_NAME && hasLongName(text)) throw new RangeError('name');
  return text.replace(DIGITS, `"${MARK}`);
}

function hasLongName(text: string): boolean {
  for (let start = text.indexOf('"'); start >= 0;) {
    let end = start + 1;
    while (end < text.length && text[end] !== '"') end += text[end] === '\\' ? 2 : 1;
    if (end - start - 1 > LONGEST_NAME && /^"\s*:/.test(text.slice(end))) return true;
    start = text.indexOf('"', end + 1);
  }
  return false;
}

/** Works in place. A reviver would overflow the stack on deep values. */
function unmarked(whole: unknown): unknown {
  const top = { whole };
  const open: Record<string, unknown>[] = [top];
  for (let holder = open.pop(); holder; holder = open.pop())
    for (const name of Array.isArray(holder) ? holder.keys() : Object.keys(holder)) {
      const part = holder[name];
      if (typeof part === 'string' && part.startsWith(MARK)) holder[name] = part.slice(MARK.length);
      else if (typeof part === 'object' && part !== null) open.push(part as Record<string, unknown>);
    }
  return top.whole;
}
