import { expect, it } from 'vitest';
import { freeName } from './starting-access';

it('a new connection gets a name that no other has', () => {
  expect(freeName('a.example', [])).toBe('a.example');
  expect(freeName('a.example', ['A.example', 'a.example 2'])).toBe('a.example 3');
  expect(freeName('x'.repeat(80), ['x'.repeat(60)])).toBe(`${'x'.repeat(55)} 2`);
});
