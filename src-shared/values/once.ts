/** `find`, once for each value: a large one is looked at in several places, and its bytes never change. */
export function once<Value extends Uint8Array, T>(find: (value: Value) => T): (value: Value) => T {
  const found = new WeakMap<Value, { readonly result: T }>();
  return (value) => {
    const known = found.get(value) ?? { result: find(value) };
    found.set(value, known);
    return known.result;
  };
}
