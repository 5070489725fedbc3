import { expect, it } from 'vitest';
import { fromJson } from '../kubernetes/tree';
import { fromYaml } from '../kubernetes/yaml';
import { check } from '../languages/languages';

it.each(['- ', '? ', '['])(
  'YAML that nests "%s" thousands of times is refused before the stack is full',
  (level) => {
    const text = level.repeat(9000);
    expect(check({ language: 'yaml', text }).mistake).toMatchObject({ detail: null });
    expect(() => fromYaml(text)).toThrow(expect.objectContaining({ detail: null }));
  },
);

it('JSON cannot hide its levels from the check under a repeated name', () => {
  const text = `{"a":${'['.repeat(9000)}${']'.repeat(9000)},"a":1234567890123456}`;
  expect(() => fromJson(text)).toThrow(expect.objectContaining({ detail: null }));
});
