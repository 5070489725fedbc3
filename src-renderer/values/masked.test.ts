import { expect, it } from 'vitest';
import { maskedText } from './masked';

it('a masked value is laid out like any other, and is hidden whole in hex', () => {
  const value = { masked: '{"token":"••••••••"}' };
  expect(maskedText(value, 'json')).toBe('{\n  "token": "••••••••"\n}');
  expect(maskedText(value, 'hex')).toBe('••••••••');
  expect(maskedText({}, 'text')).toBeNull();
});
