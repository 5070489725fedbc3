import { expect, it } from 'vitest';
import { maskedText } from './masked';

const latin1 = (text: string) => ({
  content: Uint8Array.from(text, (each) => each.charCodeAt(0)),
  fact: null,
});

it('hides a value that is not UTF-8 and has a password, and leaves other such values alone', () => {
  const value = latin1('# café\nurl=postgres://u:hunter2@db/x');
  expect(maskedText(value, 'text')).toBe('••••••••');
  expect(maskedText(value, 'hex')).toBe('••••••••');
  expect(maskedText(latin1('# café'), 'text')).toBeNull();
});

it('hides all of a binary Secret, even if a password is found in it', () => {
  const fact = { is: 'object', apiVersion: 'v1', kind: 'Secret', namespace: '', name: 'a', uid: '' } as const;
  expect(maskedText({ ...latin1('k8s\0\xff token pg://u:hunter2@db'), fact }, 'text')).toBe('••••••••');
});
