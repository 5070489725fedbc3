import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Typing } from './typing';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it.each([
  ['a short text at each change', 10, 3, 3],
  ['a long text at the start and the end of a burst', 1e6, 1, 2],
])('reports %s', (_, length, during, after) => {
  const report = vi.fn();
  const typing = new Typing(report);
  for (let key = 0; key < 3; key++) typing.changed(length);
  expect(report).toHaveBeenCalledTimes(during);
  vi.runAllTimers();
  expect(report).toHaveBeenCalledTimes(after);
});
