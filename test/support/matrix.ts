/** Whether this is `npm run test:long`, which runs every test, at full size, on every etcd and in both hosts. */
export const isLongRun = Boolean(process.env['QUORATE_TEST_LONG']);

/** A size or a number of repeats: small in `npm test`, and large in `npm run test:long`. */
export function scaled(quick: number, long: number): number {
  return isLongRun ? long : quick;
}
