import { onTestFinished } from 'vitest';

/** Disposes of what `made` gives when the current test ends, after its `afterEach` hooks. Works in `beforeEach`, too. */
export async function forTest<T extends { dispose(): Promise<void> }>(made: Promise<T>): Promise<T> {
  const thing = await made;
  onTestFinished(() => thing.dispose());
  return thing;
}
