import type { Election } from '@shared/contract/health';
import type { Cluster } from '@shared/contract/local';
import type { MembersState } from '@shared/contract/members';
import { sampleCluster, sampleMembers } from '@shared/health/sample.fixture';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { LiveValue } from '../base/live';
import { cutOff, killed, momentsOf, type Scene, stands, wins } from '../raft/moments.fixture';
import { Timeline } from './timeline';
import { LiveHealth } from '../members/live-health';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A cluster that starts now, and in which node a wins term 2. Times in scenes are milliseconds since then. */
function watched() {
  const start = Date.now();
  const timeline = new Timeline();
  const hear = (scene: Scene) => {
    for (const moment of momentsOf(scene)) timeline.add({ ...moment, at: moment.at + start * 1000 });
  };
  hear(wins(0, 'a', 'b', 2));
  const members = new LiveValue<MembersState>(sampleMembers(undefined, { leader: null }));
  const cluster = new LiveValue<Cluster>(sampleCluster());
  const startAt = (ms: number) =>
    (cluster.value = { ...cluster.value, runningSince: new Date(start + ms).toISOString() });
  startAt(0);
  const health = new LiveHealth(members, { cluster, timeline });
  onTestFinished(() => health.dispose());
  const headline = () => health.state.value.health.headline;
  const lead = (name: string, term: string) =>
    (members.value = { ...members.value, leader: { memberId: name, name, term } });
  const told = async (name = 'b', term = '3') => {
    lead(name, term);
    await vi.advanceTimersByTimeAsync(10);
    return headline();
  };
  return { hear, startAt, lead, headline, told };
}

const [paused, resumes] = [{ kind: 'pauses' }, { kind: 'resumes' }] as const;
const starts = { kind: 'starts', quietSince: null } as const;
const stepsDown: Scene = [
  [2000, 'a stepped down to follower since quorum is not active'],
  [2000, 'a became follower at term 2'],
];
const won = wins(2798, 'b', 'c', 3);
const lost = (how: string) => ({ lost: { node: 'a', how } });

it('names a new leader before it asks the narrator, and then tells the election', async () => {
  const { hear, lead, headline, told } = watched();
  // A moment that comes late makes the narrator start again.
  hear([[1200, 'c', { kind: 'lags', entries: 0 }], [1000, 'a', killed], ...won]);
  lead('b', '3');
  await Promise.resolve();
  expect(headline()).toEqual({ kind: 'leads', leader: 'b', term: '3' });
  expect(await told()).toMatchObject({ kind: 'elected', ...lost('killed'), afterMs: 1800 });
});

it.each([0, 960, 1500, 60_000])(
  'an election of 1.8 s takes 1.8 s when its lines are read %i ms late',
  async (late) => {
    const { hear, told } = watched();
    vi.advanceTimersByTime(1000);
    hear([[1000, 'a', killed]]);
    vi.advanceTimersByTime(1800 + late);
    hear(won);
    expect(await told()).toMatchObject({ afterMs: 1800 });
  },
);

it.each([
  [-3_600_000, 1800],
  [3_600_000, null],
  [1500, null],
])('a clock that is set by %i ms during that election gives the figure %s', async (step, afterMs) => {
  const { hear, startAt, told } = watched();
  vi.advanceTimersByTime(1000);
  hear([[1000, 'a', killed]]);
  vi.setSystemTime(Date.now() + step);
  vi.advanceTimersByTime(1800);
  startAt(Math.min(step, 0));
  hear(wins(2798 + step, 'b', 'c', 3));
  expect(await told()).toMatchObject({ ...lost('killed'), afterMs });
  hear([[5000 + step, 'b', killed], ...wins(6998 + step, 'c', 'a', 4)]);
  expect(await told('c', '4')).toMatchObject({ lost: { node: 'b' }, afterMs: 2000 });
});

it.each<[string, Scene, Partial<Record<keyof Election, unknown>>]>([
  ['a kill', [[1000, 'a', killed], ...won], { lackedQuorum: false, isSettled: false }],
  [
    'a pause, then a kill',
    [[1000, 'a', paused], [1500, 'a', killed], ...won],
    { ...lost('paused'), afterMs: 1800 },
  ],
  [
    'a pause that nobody noticed',
    [[500, 'a', paused], [600, 'a', resumes], [1000, 'a', killed], ...won],
    { ...lost('killed'), afterMs: 1800 },
  ],
  ['a cut', [[1000, 'a', cutOff], ...stepsDown, ...won], { ...lost('cut-off'), afterMs: 1800 }],
  [
    'a cut after a step-down',
    [...stepsDown, [2100, 'a', cutOff], ...won],
    { ...lost('unknown'), afterMs: null },
  ],
  ['a hand-over', [[2790, 'a', { kind: 'hands-over', peer: 'b', term: '2' }], ...won], { isHandover: true }],
  ['a kill after the election', [...won, [3000, 'a', killed]], { ...lost('unknown'), afterMs: null }],
  [
    'a higher term',
    [[1000, 'a [term: 2] received a MsgAppResp message with higher term from c [term: 3]'], ...won],
    { ...lost('unknown'), forcedBy: 'c' },
  ],
  [
    'a lost quorum',
    [[900, 'c', killed], [1000, 'a', killed], ...stands(2000, 'b', 2, 'Pre'), [2500, 'c', starts], ...won],
    { afterMs: 1800, lackedQuorum: true },
  ],
  [
    'a leader that is back',
    [[1000, 'a', killed], ...won, [4000, 'a', starts], [4100, 'raft.node: a elected leader b at term 3']],
    { isSettled: true },
  ],
])('the election after %s', async (_name, scene, election) => {
  const { hear, told } = watched();
  hear(scene);
  expect(await told()).toMatchObject({ kind: 'elected', ...election });
});

it('does not date an election by a node that learned of it after a restart', async () => {
  const { hear, told } = watched();
  hear([
    [1000, 'a', killed],
    [17_000, 'a', starts],
    [17_100, 'raft.node: a elected leader b at term 3'],
  ]);
  expect(await told()).toEqual({ kind: 'leads', leader: 'b', term: '3' });
});

it('tells nothing of an earlier run of the cluster', async () => {
  const { hear, startAt, told } = watched();
  hear([[1000, 'a', killed]]);
  startAt(2000);
  expect(await told('a', '2')).toMatchObject({ kind: 'leads' });
  hear(won);
  expect(await told()).toMatchObject({ kind: 'elected', lost: null, afterMs: null });
});
