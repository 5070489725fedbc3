import { expect, it } from 'vitest';
import type { LinkFault } from './links';
import { groupsOf, reachedBy, reachOf, worstTrouble } from './links';

const names = ['n1', 'n2', 'n3', 'n4', 'n5'];
const cut = (from: string, to: string): LinkFault => ({
  kind: 'link',
  from,
  to,
  bothWays: false,
  trouble: { kind: 'cut' },
});

it.each<[string, readonly LinkFault[], readonly (readonly string[])[]]>([
  ['all together without faults', [], [names]],
  ['a node that is cut off by itself', [{ kind: 'cut-off', node: 'n2' }], [['n1', 'n3', 'n4', 'n5'], ['n2']]],
  [
    'the groups of a split, the largest first',
    [
      {
        kind: 'split',
        groups: [
          ['n1', 'n2'],
          ['n3', 'n4', 'n5'],
        ],
      },
    ],
    [
      ['n3', 'n4', 'n5'],
      ['n1', 'n2'],
    ],
  ],
  ['two nodes that only reach each other over a third together', [cut('n1', 'n2')], [names]],
  [
    'a node that hears nobody by itself',
    ['n2', 'n3', 'n4', 'n5'].map((from) => cut(from, 'n1')),
    [['n2', 'n3', 'n4', 'n5'], ['n1']],
  ],
])('faults leave %s', (_, faults, groups) => {
  expect(groupsOf(faults, names).map((group) => group.toSorted())).toEqual(groups);
});

it('a cut hides whatever else disturbs a link', () => {
  const slow = { kind: 'slow', delayMs: 100, jitterMs: 0, bytesPerSecond: null } as const;
  const faults: LinkFault[] = [{ kind: 'link', from: 'n1', to: 'n2', bothWays: false, trouble: slow }];
  expect(worstTrouble(faults, 'n1', 'n2')).toEqual(slow);
  expect(worstTrouble(faults, 'n2', 'n1')).toBeNull();
  expect(worstTrouble([...faults, cut('n1', 'n2')], 'n1', 'n2')).toEqual({ kind: 'cut' });
});

it('nodes that reach each other over a third one can follow it, and lead nobody without it', () => {
  const others = ['n1', 'n3', 'n4', 'n5'];
  const star = others.flatMap((from) => others.filter((to) => to > from).map((to) => cut(from, to)));
  expect(reachOf(star, names)).toEqual({ following: 5, all: 2 });
  expect(reachOf([], names)).toEqual({ following: 5, all: 5 });
  expect(
    reachOf(
      [
        {
          kind: 'split',
          groups: [
            ['n1', 'n2'],
            ['n3', 'n4', 'n5'],
          ],
        },
      ],
      names,
    ),
  ).toEqual({
    following: 3,
    all: 3,
  });
  expect(reachOf([], [])).toEqual({ following: 0, all: 0 });
});

it('a node whose links flap is not apart, but nobody counts on it when another one fails', () => {
  const flapping: LinkFault = { kind: 'cut-off', node: 'n2', flap: { upMs: 2000, downMs: 1000 } };
  expect(groupsOf([flapping], names)).toEqual([names]);
  expect(reachOf([flapping], names)).toEqual({ following: 5, all: 4 });
  expect(worstTrouble([flapping], 'n1', 'n2')).toEqual({ kind: 'flap', upMs: 2000, downMs: 1000 });
});

it.each([
  [{ delayMs: 400 }, 2],
  [{ delayMs: 500 }, 1],
  [{ delayMs: 100, jitterMs: 400 }, 1],
  [{ bytesPerSecond: 10_000 }, 2],
  [{ bytesPerSecond: 1000 }, 1],
])(
  'with an election timeout of a second, a link with %j leaves %i nodes that can elect each other',
  (slow, all) => {
    const trouble = { kind: 'slow', delayMs: 0, jitterMs: 0, bytesPerSecond: null, ...slow } as const;
    const fault: LinkFault = { kind: 'link', from: 'n1', to: 'n2', bothWays: true, trouble };
    expect(reachOf([fault], ['n1', 'n2'], 1000)).toEqual({ following: 2, all });
  },
);

it('a node that is cut off still reaches itself', () => {
  expect(reachedBy([{ kind: 'cut-off', node: 'n2' }], ['n1', 'n2', 'n3'])).toEqual(
    new Map([
      ['n1', ['n1', 'n3']],
      ['n2', ['n2']],
      ['n3', ['n1', 'n3']],
    ]),
  );
});
