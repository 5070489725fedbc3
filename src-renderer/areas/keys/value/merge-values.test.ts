import { expect, it } from 'vitest';
import { type Choice, mergeValues } from './merge-values';

function merged(base: string, mine: string, theirs: string, choice: Choice = 'mine') {
  const { conflicts, result } = mergeValues({ base, mine, theirs });
  const text = result(new Map(conflicts.map((conflict) => [conflict, choice])));
  return { conflicts, text, compact: text.replace(/\s/g, '') };
}

it.each([
  [
    'neighbouring fields',
    '{"n":1,"image":"a"}',
    '{"n":2,"image":"a"}',
    '{"n":1,"image":"b"}',
    '{"n":2,"image":"b"}',
  ],
  ['fields of one item', '[{"a":1,"b":1}]', '[{"a":2,"b":1}]', '[{"a":1,"b":2}]', '[{"a":2,"b":2}]'],
  ['new fields', '{"a":1,"z":1}', '{"a":1,"b":1,"z":1}', '{"a":1,"z":1,"y":1}', '{"a":1,"b":1,"z":1,"y":1}'],
  ['one new field in two places', '{"a":1}', '{"b":2,"a":1}', '{"a":1,"b":2}', '{"a":1,"b":2}'],
  ['a deleted and a changed field', '{"a":1,"b":1}', '{"a":1}', '{"a":2,"b":1}', '{"a":2}'],
  ['both ends of a list', '[1,2]', '[0,1,2]', '[1,2,3]', '[0,1,2,3]'],
  [
    'long numbers',
    '{"a":1,"b":1}',
    '{"a":7252327498286490579,"b":1}',
    '{"a":1, "b":1.0}',
    '{"a":7252327498286490579,"b":1.0}',
  ],
])('edits of %s in JSON do not overlap', (_, base, mine, theirs, compact) => {
  expect(merged(base, mine, theirs)).toMatchObject({ conflicts: [], compact });
});

it('a field that both changed is one conflict, and cannot be kept twice', () => {
  const of = (a: number, b: number) => JSON.stringify({ spec: { a, b } });
  expect(merged(of(1, 1), of(2, 2), of(3, 1), 'theirs')).toMatchObject({
    conflicts: [{ path: '$.spec.a', mine: ['2'], theirs: ['3'], allowsBoth: false }],
    compact: of(3, 2),
  });
});

it('a field that one deleted and the other changed is a conflict', () => {
  expect(merged('{"a":1,"b":1}', '{"a":1}', '{"a":1,"b":2}')).toMatchObject({
    conflicts: [{ mine: [], theirs: ['2'] }],
    compact: '{"a":1}',
  });
});

it('items that both added to a list can both be kept', () => {
  expect(merged('[1]', '[1,2]', '[1,3]', 'both')).toMatchObject({
    conflicts: [{ allowsBoth: true }],
    compact: '[1,3,2]',
  });
});

it('an edit of an item never lands on the item that was moved to its place', () => {
  const { conflicts } = merged('[{"id":1},{"id":2}]', '[{"id":1,"on":1},{"id":2}]', '[{"id":2},{"id":1}]');
  expect(conflicts).toHaveLength(1);
});

it('neighbouring fields of YAML do not overlap, and one field cannot be kept twice', () => {
  expect(merged('a: 1\nb: 1\nc: 1', 'a: 2\nb: 1\nc: 2', 'a: 1\nb: 3\nc: 3')).toMatchObject({
    conflicts: [{ mine: ['c: 2'], theirs: ['c: 3'], allowsBoth: false }],
    text: 'a: 2\nb: 3\nc: 2',
  });
});

it.each([
  [
    'YAML',
    'replicas: 3\nimage: a\n',
    'replicas: 4\nimage: a\n',
    'replicas: 3\nimage: b\nport: 80\n',
    'replicas: 4\nimage: b\nport: 80\n',
  ],
  ['.env', 'A=1\nB=1\nC=1\n', 'A=2\nB=1\nC=1\n', 'Z=0\nA=1\nB=2\n', 'Z=0\nA=2\nB=2\n'],
  [
    'two mappings',
    'a:\n  x: 1\nb:\n  x: 1\n',
    'a:\n  x: 1\n  n: 1\nb:\n  x: 1\n',
    'a:\n  x: 1\nb:\n  x: 1\n  n: 2\n',
    'a:\n  x: 1\n  n: 1\nb:\n  x: 1\n  n: 2\n',
  ],
  [
    'two sections',
    '[a]\nx=1\n[b]\nx=1\n',
    '[a]\nx=1\nn=1\n[b]\nx=1\n',
    '[a]\nx=1\n[b]\nx=1\nn=2\n',
    '[a]\nx=1\nn=1\n[b]\nx=1\nn=2\n',
  ],
  [
    'one new field in two places',
    'a: 1\nb: 1\n',
    'n: 1\na: 1\nb: 1\n',
    'a: 1\nb: 1\nn: 1\n',
    'a: 1\nb: 1\nn: 1\n',
  ],
])('changed and added fields of %s do not overlap', (_, base, mine, theirs, text) => {
  expect(merged(base, mine, theirs)).toMatchObject({ conflicts: [], text });
});

it('a field that both add to YAML in different places is one conflict', () => {
  expect(merged('a: 1\nb: 2\n', 'a: 1\ndb:\n  port: 5\nb: 2\n', 'a: 1\nb: 2\ndb:\n- x\n')).toMatchObject({
    conflicts: [{ mine: ['db:', '  port: 5'], theirs: ['db:', '- x'], allowsBoth: false }],
    text: 'a: 1\nb: 2\ndb:\n  port: 5\n',
  });
});
