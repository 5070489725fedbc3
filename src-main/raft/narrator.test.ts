import { CLUSTER } from '@shared/contract/moments';
import type { Story } from '@shared/contract/stories';
import { expect, it } from 'vitest';
import { cutOff, healed, killed, momentsOf, type Scene, stands, wins } from './moments.fixture';
import { Narrator } from './narrator';

const FIRST = wins(0, 'a', 'b', 2);

/** The stories after the first election, in which a became the leader. */
function storiesOf(scene: Scene): readonly Story[] {
  const narrator = new Narrator();
  for (const moment of momentsOf([...FIRST, ...scene])) narrator.hear(moment);
  return narrator.stories.slice(1);
}
const outline = ({ kind, to, parts }: Story) =>
  `${kind}${to === null ? ' so far' : ''}: ${parts.map(({ node, fact }) => `${node} ${fact.kind}`).join(', ')}`;

it('a killed leader is told with who noticed, who refused and who won, each with its evidence', () => {
  const scene: Scene = [
    [1000, 'a', killed],
    ...stands(1835, 'c', 2, 'Pre'),
    [
      1836,
      'b [logterm: 2, index: 8, vote: a] ignored MsgPreVote from c [logterm: 2, index: 8] at term 2: lease is not expired',
    ],
    ...stands(2339, 'b', 2, 'Pre'),
    ...wins(2340, 'b', 'c', 3),
  ];
  const [story] = storiesOf(scene);
  expect(story).toMatchObject({ about: 'a', leader: 'b', from: 1e6, to: 2_342_000 });
  expect(story?.parts.map(({ node, fact }) => ({ node, ...fact }))).toEqual([
    { node: 'a', kind: 'leaves', how: 'killed', led: '2' },
    { node: 'c', kind: 'notices', ballot: 'pre-vote', after: 835_000 },
    { node: 'b', kind: 'refuses', peer: 'c', refusal: 'hears-leader' },
    { node: 'b', kind: 'wins', term: '3', after: 1_340_000, votes: 2, voters: 3, took: 2000 },
  ]);
  const moments = momentsOf([...FIRST, ...scene]);
  expect(story?.parts.map(({ evidence }) => moments[evidence ?? -1]?.line)).toEqual([
    null,
    'c became pre-candidate at term 2',
    expect.stringContaining('ignored'),
    'b became leader at term 3',
  ]);
});

const starts = { kind: 'starts', quietSince: null } as const;
const stepsDown = (ms: number): Scene => [
  [ms, 'a stepped down to follower since quorum is not active'],
  [ms, 'a became follower at term 2'],
];

it.each<[what: string, scene: Scene, outlines: readonly string[]]>([
  ['a follower that is killed has no story', [[10, 'c', killed]], []],
  [
    'a pause that nobody noticed has no story',
    [
      [10, 'a', { kind: 'pauses' }],
      [20, 'a', { kind: 'resumes' }],
    ],
    [],
  ],
  [
    'a leader that is cut off steps down, also after the election',
    [
      [10, 'a', cutOff],
      ...wins(1200, 'b', 'c', 3),
      ...stepsDown(1900),
      [3000, 'a', healed],
      [3100, 'raft.node: a elected leader b at term 3'],
    ],
    ['election: a leaves, b notices, b wins, a steps-down, a returns, a follows'],
  ],
  [
    'a lost quorum names who is missing',
    [[10, 'b', killed], [20, 'c', killed], ...stepsDown(1500), ...stands(2600, 'a', 2, 'Pre')],
    ['no-quorum so far: b leaves, c leaves, a steps-down, a notices, a no-quorum'],
  ],
  [
    'a quorum that comes back ends its story',
    [
      [10, 'a', killed],
      [20, 'b', killed],
      ...stands(1500, 'c', 2, 'Pre'),
      [2000, 'b', starts],
      ...wins(2600, 'c', 'b', 3),
    ],
    ['no-quorum: a leaves, b leaves, c notices, c no-quorum, b returns, c wins'],
  ],
  [
    'a node that is cut off is no part of a quorum',
    [
      [10, CLUSTER, { kind: 'fault', fault: { kind: 'cut-off', node: 'c' }, isOver: false }],
      [20, 'a', killed],
      ...stands(1500, 'b', 2, 'Pre'),
    ],
    ['no-quorum so far: a leaves, b notices, b no-quorum'],
  ],
  [
    'a link that was healed costs no quorum',
    [
      [10, CLUSTER, { kind: 'fault', fault: { kind: 'cut-off', node: 'c' }, isOver: false }],
      [15, CLUSTER, { kind: 'fault', fault: { kind: 'cut-off', node: 'c' }, isOver: true }],
      [20, 'a', killed],
      ...stands(1500, 'b', 2, 'Pre'),
    ],
    ['election so far: a leaves, b notices'],
  ],
  [
    'the story of a node that keeps dying stays short and ends with its death',
    [
      [10, 'a', killed],
      ...[100, 200, 300, 400].flatMap((ms): Scene => [
        [ms, 'a', starts],
        [ms + 50, 'a', killed],
      ]),
    ],
    ['election so far: a leaves, a returns, a leaves'],
  ],
  [
    'a node that starts again and wins an old term has begun a new cluster',
    [[10, 'a', killed], [500, 'a', starts], ...wins(600, 'a', 'b', 2)],
    ['election: a leaves, a returns, a notices, a reused-term, a wins'],
  ],
  [
    'a paused leader that is back before anybody wins keeps leading',
    [
      [10, 'a', { kind: 'pauses' }],
      ...stands(1200, 'c', 2, 'Pre'),
      [1300, 'a', { kind: 'resumes' }],
      [1400, 'raft.node: c elected leader a at term 2'],
    ],
    ['election: a leaves, c notices, a returns, c follows'],
  ],
  [
    'a follower with a higher term topples the leader',
    [
      [10, 'c', cutOff],
      ...[3, 4, 5].flatMap((term) => stands(term * 1000, 'c', term)),
      [5500, 'c', healed],
      [5600, 'a [term: 2] received a MsgAppResp message with higher term from c [term: 5]'],
      [5600, 'a became follower at term 5'],
      ...wins(7000, 'b', 'c', 6),
    ],
    [
      'cut-off: c leaves, c notices, c in-vain, c returns, c follows',
      'election: a toppled, b notices, b wins',
    ],
  ],
  [
    'nobody misses a heartbeat when the leader hands over',
    [[10, 'a [term 2] starts to transfer leadership to b'], ...wins(11, 'b', 'a', 3)],
    ['election: a hands-over, b wins, a follows'],
  ],
  [
    'a handover that failed long ago is no cause',
    [[10, 'a [term 2] starts to transfer leadership to b'], ...wins(60_000, 'b', 'c', 3)],
    ['election: b notices, b wins'],
  ],
  [
    'a learner is told not to count',
    [
      [5, 'd switched to configuration voters=(10 11 12) learners=(13)'],
      [10, 'a', killed],
      ...wins(1200, 'b', 'c', 3),
    ],
    ['election: a leaves, b notices, b wins, d learner'],
  ],
  [
    'an election names three learners at most',
    [
      ...['d', 'e', 'f', '10'].map(
        (node) => [5, `${node} switched to configuration voters=(10 11 12) learners=(13 14 15 16)`] as const,
      ),
      [10, 'a', killed],
      ...wins(1200, 'b', 'c', 3),
    ],
    ['election: a leaves, b notices, b wins, d learner, e learner, f learner'],
  ],
  [
    'an election whose winner has no log has no votes',
    [[10, 'raft.node: b changed leader from a to c at term 3']],
    ['election: c leads'],
  ],
  [
    'a winner whose line comes after that of a follower is told once',
    [
      ...stands(10, 'c', 3),
      [11, 'c received MsgVoteResp from b at term 3'],
      [11, 'raft.node: b elected leader c at term 3'],
      [11, 'c became leader at term 3'],
    ],
    ['election: c notices, c wins'],
  ],
])('%s', (_what, scene, outlines) => {
  expect(storiesOf(scene).map(outline)).toEqual(outlines);
});

it('an election has one testimony of each pattern, however many a recording tells', () => {
  const config = { pattern: 'config', watching: 1, of: 1 } as const;
  const discovery = { pattern: 'discovery', answered: 1, failed: 0 } as const;
  const told: Scene = [config, config, discovery, config].map((testimony) => [
    5000,
    CLUSTER,
    { kind: 'testimony', testimony, term: '3' },
  ]);
  const [story] = storiesOf([[1000, 'a', killed], ...wins(2000, 'b', 'c', 3), ...told]);
  expect(story?.parts.flatMap(({ fact }) => (fact.kind === 'testimony' ? fact.testimony : []))).toEqual([
    config,
    discovery,
  ]);
});
