/**
 * Every run has every test. With QUORATE_TEST_MATRIX=full, it also repeats the slow scenarios on every etcd, and the window
 * tests in both hosts.
 */
export const isFullMatrix = process.env['QUORATE_TEST_MATRIX'] === 'full';

/** A size or a number of repeats: small in `npm test`, and large in `npm run test:long`. */
export function scaled(quick: number, long: number): number {
  return isFullMatrix ? long : quick;
}
