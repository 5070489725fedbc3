import { expect, it } from 'vitest';
import { masked } from './masked';

it.each([
  String.raw`{\"db\": \"postgres://u:hunter2@h/db\"}`,
  String.raw`k8s\x00\x0a\x0c\x0a\x02v1\x12\x06Secret hunter2`,
])('a transaction with %s hides it wherever its text is cut', (value) => {
  const text = String.raw`put "k" "${value}\xff\\x\""`;
  for (let end = text.indexOf('hunter2') + 1; end <= text.length; end++)
    expect(masked({ words: ['txn'], stdin: text.slice(0, end), caveat: 'cut' }).stdin).toBe(
      'put "k" "••••••••"',
    );
});
