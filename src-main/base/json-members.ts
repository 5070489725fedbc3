// The package's main file is UMD, whose requires a bundler cannot follow.
import { createScanner } from 'jsonc-parser/lib/esm/main.js';

/** A member of a JSON object, or an item of a list with its index as the name. The value is its original JSON text. */
export interface JsonMember {
  readonly name: string;
  readonly value: string;
}

/**
 * The members of an object or list, in order and unparsed: `JSON.parse` would round integers above 2^53, such as etcd's IDs.
 * `json` must be valid, so check it with `JSON.parse` first.
 */
export function membersOf(json: string): JsonMember[] {
  const scanner = createScanner(json, true);
  /** Moves to the next token, and returns its first character. */
  const next = () => {
    scanner.scan();
    return json.charAt(scanner.getTokenOffset());
  };
  const isObject = next() === '{';
  const members: JsonMember[] = [];
  for (let token = next(); token !== '' && depthChange(token) >= 0; token = next()) {
    if (token === ',') continue;
    const name = isObject ? scanner.getTokenValue() : String(members.length);
    if (isObject) {
      next(); // The colon.
      token = next();
    }
    const from = scanner.getTokenOffset();
    for (let depth = depthChange(token); depth > 0;) depth += depthChange(next());
    members.push({ name, value: json.slice(from, scanner.getPosition()) });
  }
  return members;
}

function depthChange(token: string): number {
  if (token === '{' || token === '[') return 1;
  return token === '}' || token === ']' ? -1 : 0;
}
