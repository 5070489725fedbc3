import fc from 'fast-check';
import { expect, it } from 'vitest';
import { scaled } from '../../../test/support/matrix';
import { EncodeError, TooLarge } from '../format/format';
import { fromJson, toJson, treeOf } from './tree';
import { fromYaml, toYaml } from './yaml';

const pieces = [
  ...Array.from('\n\n\n  \t\r\0:#-+._?|>\'"\\[{%@~=01exyé😀\x85\xa0\u2028\ufeff'),
  'no',
  '<<',
  '---',
  '__proto__',
  'k'.repeat(600),
];
const text = fc.string({ unit: fc.constantFrom(...pieces), maxLength: 6 });
const { data } = fc.letrec((tie) => ({
  data: fc.oneof(
    { maxDepth: 3 },
    text,
    fc.constantFrom(null, true, 1.5, 1e-9, 2n ** 63n - 1n),
    fc.array(tie('data'), { maxLength: 3 }),
    fc.dictionary(text, tie('data'), { maxKeys: 3 }),
  ),
}));

it('every tree is read back from its YAML and from its JSON', () => {
  fc.assert(
    fc.property(text, data, (key, value) => {
      const tree = new Map([[key, treeOf(value)]]);
      expect(fromYaml(toYaml(tree).toString()).tree).toEqual(tree);
      expect(fromJson(toJson(tree))).toEqual(tree);
    }),
    { numRuns: scaled(100, 1000) },
  );
});

it('scalars mean what they mean to kubectl', () => {
  expect(fromYaml('[0644, yes, 2024-01-02, 12:30]').tree).toEqual([420n, true, '2024-01-02', '12:30']);
  expect(fromYaml('[., e2, -.e1, .5, 1e2]').tree).toEqual(['.', 'e2', '-.e1', 0.5, 100n]);
});

it.each(['a: 1\na: 2', 'a: 1\n---\nb: 2', 'a: &a [*a]', 'a: !other 1', 'a: .inf', 'a: [.nan]'])(
  '%j is refused',
  (yaml) => {
    expect(() => fromYaml(yaml)).toThrow(EncodeError);
  },
);

it('indentation cannot blow a value up', () => {
  const deep = fromJson(`${'['.repeat(90)}"${'a\\n'.repeat(100_000)}"${']'.repeat(90)}`);
  expect(() => toYaml(new Map([['a', deep]]))).toThrow(TooLarge);
});
