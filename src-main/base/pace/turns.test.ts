import { expect, it } from 'vitest';
import { inTurn } from './turns';

it('lets the event loop turn between long pieces of work, and keeps their order', async () => {
  const done: string[] = [];
  for (const name of ['a', 'b', 'c'])
    inTurn(() => {
      done.push(name);
      setImmediate(() => done.push('turn'));
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
    });
  await expect.poll(() => done).toEqual(['a', 'turn', 'b', 'turn', 'c', 'turn']);
});
