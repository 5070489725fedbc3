import { expect, it } from 'vitest';
import { enqueueFairly } from './fair-queue';

it('lets the event loop turn between long pieces of work, and lets their owners take turns', async () => {
  const done: string[] = [];
  const [busy, other] = [{}, {}];
  for (const name of ['a', 'b', 'c'])
    enqueueFairly(name === 'c' ? other : busy, () => {
      done.push(name);
      setImmediate(() => done.push('turn'));
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
    });
  await expect.poll(() => done).toEqual(['a', 'turn', 'c', 'turn', 'b', 'turn']);
});
