import { expect, it, vi } from 'vitest';
import { Sheet } from './sheet';

it('a text with more characters than its room has pixels is not even measured', () => {
  const measureText = vi.fn(({ length }: string) => ({ width: 7 * length }));
  const context = { measureText, fillText: vi.fn() } as unknown as CanvasRenderingContext2D;
  const sheet = new Sheet(context, document.body.style, { from: 0, to: 1 }, 0, 100);
  expect(sheet.write(['x'.repeat(900), 'leader'], 'ink', 0, 0, 50)).toBe(42);
  expect(measureText.mock.calls).toEqual([['leader']]);
});
