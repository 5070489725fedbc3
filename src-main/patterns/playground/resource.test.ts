import fc from 'fast-check';
import { expect, it } from 'vitest';
import { scaled } from '../../../test/support/matrix';
import { Resource } from './resource';

/** Each token in the list takes its next step: it reads, or writes what it read plus one. */
function lostBy(steps: readonly bigint[], checksTokens: boolean): number {
  const resource = new Resource();
  const read = new Map<bigint, number>();
  resource.fence(checksTokens);
  for (const token of steps) {
    const counter = read.get(token);
    read.delete(token);
    if (counter === undefined) read.set(token, resource.read(token));
    else resource.write(token, counter + 1);
  }
  return resource.state.accepted - resource.state.counter;
}

it('with fencing tokens no order of reads and writes loses an update', () => {
  fc.assert(
    fc.property(fc.array(fc.bigInt(1n, 4n), { maxLength: 30 }), (steps) => lostBy(steps, true) === 0),
    { numRuns: scaled(200, 2000) },
  );
});

it('without them, holders that overlap lose one', () => {
  expect(lostBy([1n, 1n, 2n, 2n], false)).toBe(0);
  expect(lostBy([1n, 2n, 1n, 2n], false)).toBe(1);
});
