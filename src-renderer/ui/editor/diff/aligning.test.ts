import { MergeView } from '@codemirror/merge';
import { expect, it, onTestFinished, vi } from 'vitest';
import { stopCircles } from './aligning';

it('a diff stops aligning sides that keep coming back to the same state, and goes on when they change', () => {
  const sides = new MergeView({ a: { doc: 'a' }, b: { doc: 'b' } });
  onTestFinished(() => sides.destroy());
  expect(Reflect.get(sides, 'measure')).toBeTypeOf('function');
  const align = vi.fn();
  Reflect.set(sides, 'measure', align);
  stopCircles(sides);
  const measure = () => {
    const found: unknown = Reflect.get(sides, 'measure');
    if (typeof found === 'function') Reflect.apply(found, sides, []);
  };
  for (let round = 0; round < 100; round++) measure();
  expect(align).toHaveBeenCalledTimes(4);
  sides.b.dispatch({ changes: { from: 0, insert: 'more\n' } });
  measure();
  expect(align).toHaveBeenCalledTimes(5);
});
