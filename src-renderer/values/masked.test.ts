import { expect, it } from 'vitest';
import { maskedText } from './masked';

const latin1 = (text: string) => ({
  content: Uint8Array.from(text, (each) => each.charCodeAt(0)),
  fact: null,
});

it('masks a password in a value that is not UTF-8, and leaves other such values alone', () => {
  const value = latin1('# café\nurl=postgres://u:hunter2@db/x');
  expect(maskedText(value, 'text')).toContain('postgres://u:••••••••@db/x');
  expect(maskedText(value, 'hex')).toBe('••••••••');
  expect(maskedText(latin1('# café'), 'text')).toBeNull();
});
