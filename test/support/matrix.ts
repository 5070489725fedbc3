/** Whether this is `npm run test:long`, which adds the long tests, the full sizes, every etcd and both hosts. */
export const isLongRun = Boolean(process.env['QUORATE_TEST_LONG']);

/** A size or a number of repeats: small in `npm test`, and large in `npm run test:long`. */
export function scaled(quick: number, long: number): number {
  return isLongRun ? long : quick;
}
