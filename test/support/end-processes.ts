import { randomUUID } from 'node:crypto';
import { afterAll, afterEach } from 'vitest';
import { killMarked } from '../../scripts/checks/leftovers.mjs';

/*
 * A test that times out never reaches its own clean-up, and its nodes would slow down all later files. So each file
 * marks its processes through the environment, and kills them at its end if a test failed. After passed tests they
 * stay, for the run to report as a leak.
 */

const mark = randomUUID();
process.env['QUORATE_TEST_FILE'] = mark;

let hasFailed = false;
afterEach(({ task }) => {
  hasFailed ||= task.result?.state === 'fail';
});
afterAll(async () => {
  if (hasFailed) await killMarked(`QUORATE_TEST_FILE=${mark}`);
});
