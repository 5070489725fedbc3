import type { Happening } from '@shared/contract/moments';
import { expect, it } from 'vitest';
import { cutOff, healed, killed, momentsOf, type Scene, stands, wins } from './moments.fixture';
import { Narrator } from './narrator';

const [pauses, resumes] = [{ kind: 'pauses' }, { kind: 'resumes' }] as const;
const starts = { kind: 'starts', quietSince: null } as const;

/** What happens to one node, from that millisecond on. */
const from = (ms: number, node: string, ...all: Happening[]): Scene =>
  all.map((what, at) => [ms + 10 * at, node, what]);

/** Who left and returned in each story, and "…" while it is open. At first, a leads. */
function movesOf(...scenes: Scene[]): readonly string[] {
  const narrator = new Narrator();
  for (const moment of momentsOf([wins(0, 'a', 'b', 2), ...scenes].flat())) narrator.hear(moment);
  return narrator.stories.slice(1).map(({ parts, to }) => {
    const moves = parts.flatMap(({ node, fact }) => ('how' in fact ? `${node} ${fact.how}` : []));
    return moves.join(', ') + (to === null ? '…' : '');
  });
}

it('a lost quorum is blamed on the fault that still holds', () => {
  const moves = movesOf(from(10, 'b', cutOff, killed, healed), from(100, 'a', killed), stands(2000, 'c', 3));
  expect(moves).toEqual(['b cut-off, b killed', 'b killed, a killed…']);
});

it('a node that resumes or starts while it is cut off gets a story', () => {
  expect(movesOf(from(10, 'b', pauses, cutOff, resumes, healed))).toEqual([
    'b paused, b cut-off, b resumes, b healed',
  ]);
  expect(movesOf(from(10, 'b', cutOff, killed, starts, healed)).at(-1)).toBe(
    'b cut-off, b killed, b starts, b healed',
  );
});

it('a paused leader that is killed is told as killed, and its later faults are not part of that story', () => {
  const moves = movesOf(
    from(10, 'a', pauses),
    wins(2000, 'b', 'c', 3),
    from(3000, 'a', killed, starts, pauses, resumes),
  );
  expect(moves).toEqual(['a paused, a killed, a starts']);
});

it('a pause of all nodes is told, although nobody noticed it', () => {
  const all = (ms: number, what: Happening) =>
    ['a', 'b', 'c'].flatMap((node, at) => from(ms + at, node, what));
  expect(movesOf(all(10, pauses), all(5000, resumes))).toEqual([
    'a paused, b paused, c paused, a resumes, b resumes',
  ]);
});
