/** Registers the area of transactions. */
export function txnArea() {
  return { router: {} };
}
