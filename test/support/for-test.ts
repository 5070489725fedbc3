import { onTestFinished } from 'vitest';
import type { Disposable } from '../../src-main/base/lifecycle';

/** Disposes of `thing` when the current test ends, after its `afterEach` hooks. Works in `beforeEach`, too. */
export function kept<T extends Disposable>(thing: T): T {
  onTestFinished(() => thing.dispose());
  return thing;
}

/** As `kept`, for what is still being made. */
export async function forTest<T extends Disposable>(made: Promise<T>): Promise<T> {
  return kept(await made);
}
