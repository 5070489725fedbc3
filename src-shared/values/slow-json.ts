const INDEX = /"(?:\d|\\u003\d){1,10}"/g;
const MOST_INDEXES = 10_000;

/**
 * Whether `JSON.parse` could take seconds for a text. Some versions of V8 hash a string of digits without a seed, so chosen ones all
 * collide: 180,000 of them froze a window for 47 s. Costs one pass over the text.
 */
export function maySlowParser(json: string): boolean {
  const found = json.matchAll(INDEX);
  for (let count = 0; count <= MOST_INDEXES; count++) if (found.next().done) return false;
  return true;
}
