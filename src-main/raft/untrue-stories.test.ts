import { expect, it, onTestFinished, vi } from 'vitest';
import { LogReader } from './log-reader';
import { killed, momentsOf, type Scene, stands, wins } from './moments.fixture';
import { Narrator } from './narrator';
import { Roster } from './roster';

/** The kind of the last story, then those of its facts. At first, a leads. */
function toldOf(scene: Scene): readonly string[] {
  const narrator = new Narrator();
  for (const moment of momentsOf([...wins(0, 'a', 'b', 2), ...scene])) narrator.hear(moment);
  return narrator.stories
    .slice(-1)
    .flatMap(({ kind, parts }) => [kind, ...parts.map(({ fact }) => fact.kind)]);
}

it.each([/received/, /sent/, /received|sent/])('no votes are counted in a log that lacks %s', (lacking) => {
  const scene = wins(1000, 'b', 'c', 3).filter(([, line]) => !lacking.test(line));
  expect(toldOf(scene)).toEqual(['election', 'notices', 'leads']);
});

it('rivals in the term that has a winner are no elections without one', () => {
  const rivals = [...stands(1000, 'c', 3), ...stands(1000, 'd', 3)];
  expect(toldOf([[10, 'a', killed], ...rivals, ...wins(1001, 'b', 'e', 3)])).not.toContain('in-vain');
});

it('the voters of a round are counted once, however often a log repeats its requests', () => {
  const count = vi.spyOn(Roster.prototype, 'shortOfQuorum');
  onTestFinished(() => count.mockRestore());
  const round = stands(1000, 'b', 3);
  const repeated = Array.from({ length: 100 }, () => round.slice(1)).flat();
  expect(toldOf([[10, 'a', killed], [20, 'c', killed], ...round, ...repeated])).toContain('no-quorum');
  expect(count).toHaveBeenCalledOnce();
});

const handsOver: Scene = [
  [10, 'a', { kind: 'stops' }],
  [11, 'a [term 2] starts to transfer leadership to b'],
];

it('a handover is not told when another node wins', () => {
  expect(toldOf([...handsOver, ...wins(2000, 'c', 'b', 3)])).not.toContain('hands-over');
});

it('a handover is not told when the heir stops too', () => {
  expect(toldOf([...handsOver, [12, 'b', { kind: 'stops' }]])).not.toContain('hands-over');
});

it('no quorum is lost for a node that votes, although its log ends with its stop', () => {
  const withoutC = wins(61_000, 'b', 'c', 3).filter(([, line]) => line.startsWith('b'));
  const told = toldOf([[10, 'c', { kind: 'stops' }], [60_000, 'a', { kind: 'stops' }], ...withoutC]);
  expect(told).toEqual(['election', 'leaves', 'notices', 'wins']);
});

it('a node that starts again is told as killed, also when that was before the leader went', () => {
  const told = toldOf([
    [9, 'b', killed],
    [10, 'a', killed],
    [5000, 'b', { kind: 'starts', quietSince: null }],
  ]);
  expect(told).toEqual(['election', 'leaves', 'leaves', 'returns']);
});

it('a paused node is resumed before it stands, also when the app sees that later', () => {
  const paused: Scene = [
    [10, 'a', killed],
    [20, 'b', { kind: 'pauses' }],
  ];
  const told = toldOf([...paused, ...stands(5000, 'b', 3), [5003, 'b', { kind: 'resumes' }]]);
  expect(told).toEqual(['election', 'leaves', 'leaves', 'returns', 'notices']);
});

it('a story ends when a follower hears its resumed leader before the app sees that', () => {
  const told = toldOf([
    [10, 'a', { kind: 'pauses' }],
    ...stands(2000, 'b', 3),
    [3000, 'b', { kind: 'follows', peer: 'a', term: '2' }],
    [3013, 'a', { kind: 'resumes' }],
  ]);
  expect(told.slice(-2)).toEqual(['returns', 'follows']);
});

it('no quorum is lost while a stopping leader votes for its heir, only in a later round', () => {
  const short: Scene = [[5, 'c', killed], ...handsOver];
  expect(toldOf([...short, ...wins(12, 'b', 'a', 3)])).not.toContain('no-quorum');
  expect(toldOf([...short, ...stands(12, 'b', 3), ...stands(2000, 'b', 4)])).toContain('no-quorum');
});

it('a node that lags adds no failed elections', () => {
  const rounds = [...stands(1000, 'b', 5), ...stands(2000, 'c', 3), ...stands(3000, 'c', 4)];
  expect(toldOf([[10, 'a', killed], ...rounds])).not.toContain('in-vain');
});

it('a step-down can be caused by a node that joined after the election', () => {
  const told = toldOf([
    [10, 'd', killed],
    [2000, 'a stepped down to follower since quorum is not active'],
  ]);
  expect(told).toEqual(['election', 'leaves', 'steps-down']);
});

it('a step-down counts from the absence that cost the quorum', () => {
  const narrator = new Narrator();
  const asks = ['b', 'c', 'd', 'e'].map(
    (peer) => [4000, `a [logterm: 1, index: 3] sent MsgPreVote request to ${peer} at term 2`] as const,
  );
  for (const moment of momentsOf([
    ...wins(0, 'a', 'b', 2),
    [100, 'b', killed],
    [200, 'c', killed],
    [1000, 'd', killed],
    [2400, 'e', killed],
    [2500, 'a stepped down to follower since quorum is not active'],
    [4000, 'a became pre-candidate at term 2'],
    ...asks,
    [4000, 'a received MsgPreVoteResp from a at term 2'],
  ]))
    narrator.hear(moment);
  const story = narrator.stories.at(-1);
  expect(story?.from).toBe(1_000_000);
  expect(story?.parts.map(({ fact }) => fact)).toContainEqual({ kind: 'steps-down', after: 1_500_000 });
});

it('a handover is not a timeout when only the log of the new leader is left', () => {
  const told = toldOf([
    [1000, 'b [term 2] received MsgTimeoutNow from a and starts an election to get leadership.'],
    ...wins(1000, 'b', 'c', 3),
  ]);
  expect(told).toEqual(['election', 'hands-over', 'wins']);
});

it('a node that was removed causes no step-down', () => {
  const told = toldOf([
    [10, 'd', { kind: 'ends', how: 'stopped' }],
    [20, 'd', { kind: 'removed' }],
    [2000, 'a stepped down to follower since quorum is not active'],
  ]);
  expect(told).toEqual(['election', 'steps-down']);
});

const leads = (term: string) => ({ kind: 'became', role: 'leader', term }) as const;

it('a story begins when a remote leader knows no leader', () => {
  expect(toldOf([[10, 'a', { kind: 'unseen', why: 'no-leader' }]])).toEqual(['election', 'no-leader']);
});

it('a remote leader whose term has fallen has other data', () => {
  const told = toldOf([
    [10, 'b', leads('4')],
    [20, 'b', { kind: 'unseen', why: 'no-answer' }],
    [30, 'b', leads('2')],
  ]);
  expect(told).toEqual(['election', 'no-answer', 'reused-term', 'leads']);
});

it('a promotion appears once, although each start replays it', () => {
  const reader = new LogReader('n1');
  const isTold = (id: string, members: string) => {
    const message = `${id} switched to configuration ${members}`;
    return reader.read({ at: null, level: 'info', message, fields: [], caller: null }, 0) !== null;
  };
  const learns = (id: string) => isTold(id, `voters=(1) learners=(${id})`);
  const votes = (id: string) => isTold(id, `voters=(1 ${id})`);
  expect([learns('a'), votes('a'), learns('a'), votes('a')]).toEqual([true, true, false, false]);
  expect([learns('b'), learns('b'), learns('c')]).toEqual([true, false, true]);
});

it('a log that names a thousand peers makes no long story', () => {
  const handovers: Scene = Array.from({ length: 1000 }, (_, at) => [
    2001 + at,
    'b',
    { kind: 'takes-over', peer: `peer${at}`, term: '2' },
  ]);
  const told = toldOf([[2000, 'a stepped down to follower since quorum is not active'], ...handovers]);
  expect(told).toContain('hands-over');
  expect(told.length).toBeLessThan(40);
});

it('the roster does not grow with the peers that a log names', () => {
  const roster = new Roster();
  for (let at = 0; at < 1000; at++)
    roster.take({ at, node: `peer${at}`, what: killed, line: null, index: at });
  expect(roster.absences).toHaveLength(64);
});
