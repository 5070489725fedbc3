import { expect, it } from 'vitest';
import { fieldsAt } from './fields';

const yaml = `base: &base { tier: web }
labels: *base
spec:
  version: 1.10
  id: 9007199254740993
  ports:
    - name: "http"
  80: open
`;
const read = (text: string, path: string) => fieldsAt([path])(Buffer.from(text))[0];

it.each([
  ['.spec.version', '1.10'],
  ['.spec.id', '9007199254740993'],
  ['.spec.ports[0].name', 'http'],
  ['.spec.ports', '[{"name":"http"}]'],
  ['.spec.80', 'open'],
  ['.labels.tier', 'web'],
  ['.spec.name', null],
])('a column for %s is filled from YAML', (path, cell) => {
  expect(read(yaml, path)).toBe(cell);
});

it('a text that is not YAML has no fields', () => {
  expect(read('spec: [1', '.spec')).toBeNull();
  expect(read('a spec of sorts', '.spec')).toBeNull();
});

it('a secret field of YAML stays hidden', () => {
  expect(read('db:\n  password: hunter2\n', '.db.password')).toMatch(/^•+$/);
});
