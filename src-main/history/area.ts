/** Registers the area of history. */
export function historyArea() {
  return { router: {} };
}
