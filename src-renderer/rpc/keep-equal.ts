/**
 * Structural sharing: returns `now`, but reuses each part of `before` that is equal, so that components which depend on
 * that part do not render again. Compares plain objects and arrays by content, and everything else by identity.
 */
export function keepEqual<T>(before: unknown, now: T): T;
export function keepEqual(before: unknown, now: unknown): unknown {
  if (Object.is(before, now)) return before;
  if (isList(before) && isList(now)) {
    const items = now.map((item, index) => keepEqual(before[index], item));
    return before.length === items.length && items.every((item, index) => item === before[index])
      ? before
      : items;
  }
  if (!isPlain(before) || !isPlain(now)) return now;
  const entries = Object.entries(now).map(([name, part]) => [name, keepEqual(before[name], part)] as const);
  const isSame =
    Object.keys(before).length === entries.length &&
    entries.every(([name, part]) => Object.hasOwn(before, name) && part === before[name]);
  return isSame ? before : Object.fromEntries(entries);
}

function isList(value: unknown): value is readonly unknown[] {
  return Array.isArray(value);
}

function isPlain(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}
