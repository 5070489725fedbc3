/**
 * Open descriptors that every child process would inherit, by their owners. Node opens its own with close-on-exec, but node-pty does not, and Node
 * cannot set that flag later.
 */
export const inheritable = new Map<object, number>();

/** `stdio` for a child that may outlive the app: it gets `output` as its standard output and error, and in place of each of those. */
export function stdioApart(output: number): ('ignore' | number)[] {
  const covered = [1, 2, ...inheritable.values()];
  const length = Math.max(...covered) + 1;
  return Array.from({ length }, (_, at) => (covered.includes(at) ? output : 'ignore'));
}
