import { resolve } from 'node:path';
import { Launcher } from '../../src-main/base/programs/launcher';

/** Starts the real helpers. `build-helpers.ts` bundles them before the first test. */
export const launcher = new Launcher(resolve('out'));
