/**
 * Open descriptors that every child process would inherit, by their owners. Node opens its own with close-on-exec, but node-pty does not, and Node
 * cannot set that flag later.
 */
export const inheritable = new Map<object, number>();

/** `stdio` for a child that may outlive the app: `output` is its stdout and stderr, and replaces every inheritable descriptor. */
export function stdioApart(output: number): ('ignore' | number)[] {
  const covered = [1, 2, ...inheritable.values()];
  const length = Math.max(...covered) + 1;
  return Array.from({ length }, (_, at) => (covered.includes(at) ? output : 'ignore'));
}
