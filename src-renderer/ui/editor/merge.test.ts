import fc from 'fast-check';
import { expect, it } from 'vitest';
import { merge } from './merge';

/** The merged text; null when there is a conflict. */
function merged(base: string, mine: string, theirs: string): string | null {
  const parts = merge(base, mine, theirs);
  return parts.every((part) => 'lines' in part) ? parts.flatMap(({ lines }) => lines).join('\n') : null;
}
const text = fc.array(fc.constantFrom('a', 'b', 'c', '', 'a\r', '😀')).map((lines) => lines.join('\n'));
const runs = { numRuns: 3000 };

it('takes the only edit, or the one that both have made', () => {
  fc.assert(
    fc.property(text, text, (base, edit) => {
      expect([merged(base, edit, base), merged(base, base, edit), merged(base, edit, edit)]).toEqual([
        edit,
        edit,
        edit,
      ]);
    }),
    runs,
  );
});

it('treats both sides alike', () => {
  fc.assert(
    fc.property(text, text, text, (base, one, other) => {
      const mirrored = merge(base, other, one).map((part) =>
        'mine' in part ? { mine: part.theirs, theirs: part.mine } : part,
      );
      expect(merge(base, one, other)).toEqual(mirrored);
    }),
    runs,
  );
});

it('keeps two edits that lie apart', () => {
  fc.assert(
    fc.property(text, text, (mine, theirs) => {
      const of = (top: string, bottom: string) => `${top}\nmiddle\n${bottom}`;
      expect(merged(of('top', 'bottom'), of(mine, 'bottom'), of('top', theirs))).toBe(of(mine, theirs));
    }),
    runs,
  );
});

it.each([
  ['one line changed twice', 'a\nx\nc', 'a\ny\nc', { mine: ['x'], theirs: ['y'] }],
  ['a deleted line that was changed', 'a\nc', 'a\ny\nc', { mine: [], theirs: ['y'] }],
  ['two lines added at one place', 'a\nb\nc\nx', 'a\nb\nc\ny', { mine: ['x'], theirs: ['y'] }],
])('asks about %s', (_, mine, theirs, conflict) => {
  expect(merge('a\nb\nc', mine, theirs).filter((part) => 'mine' in part)).toEqual([conflict]);
});

it('sees a change between two lines that share a letter', () => {
  const lines = Array.from({ length: 0xd800 }, (_, at) => String(at));
  const of = (first: string, last: string) => [first, ...lines.slice(1, -1), last].join('\n');
  expect(merged(of('0', 'end'), of('mine', 'end'), of('0', 'theirs'))).toBe(of('mine', 'theirs'));
});

it('makes one part of a run of unchanged lines', () => {
  const base = 'line\n'.repeat(1000);
  expect(merge(base, `mine\n${base}`, `${base}theirs`)).toHaveLength(5);
});
