/** A typed path into JSON without the `$` by which JSONPath names the whole value. `$ref` is a field's name, and stays. */
export function withoutRoot(path: string): string {
  return path.trim().replace(/^\$(?=[.[]|$)/, '');
}
