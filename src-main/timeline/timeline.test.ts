import { CLUSTER } from '@shared/contract/moments';
import { expect, it, onTestFinished, vi } from 'vitest';
import { clockRollback } from '../base/scheduling/clock-rollback';
import { killed, momentsOf, type Scene, stands, wins } from '../raft/moments.fixture';
import { Timeline } from './timeline';

function timelineOf(scene: Scene): Timeline {
  const timeline = new Timeline();
  for (const moment of momentsOf(scene)) timeline.add(moment);
  return timeline;
}
const FAILOVER: Scene = [...wins(0, 'a', 'b', 2), [1000, 'a', killed], ...wins(2200, 'b', 'c', 3)];
const frame = { from: 500_000, to: 5e6, pixels: 1000 };
const terms = (count: number): Scene =>
  Array.from({ length: count }, (_, term) => [3000 + term, `c became follower at term ${term}`]);

it('a moment that comes late takes its place, in the stories too', () => {
  const late = timelineOf([...wins(0, 'a', 'b', 2), ...wins(2200, 'b', 'c', 3), [1000, 'a', killed]]);
  expect(late.rows(0, 100)).toEqual(timelineOf(FAILOVER).rows(0, 100));
  expect(late.stories).toEqual(timelineOf(FAILOVER).stories);
  expect(late.rows(9, 10)).toMatchObject([{ what: killed, after: 997_000 }]);
});

it('a large timeline takes new moments while it retells its stories', async () => {
  const scene: Scene = [...wins(0, 'a', 'b', 2), ...wins(2200, 'b', 'c', 3), ...terms(5000)];
  const timeline = timelineOf([...scene, [1000, 'a', killed]]);
  const told = timeline.recentStories();
  for (const moment of momentsOf(wins(9000, 'c', 'b', 6000))) timeline.add(moment);
  expect(await told).toEqual(
    timelineOf([...FAILOVER, ...terms(5000), ...wins(9000, 'c', 'b', 6000)]).stories,
  );
});

it('a large timeline rests before it retells again, and then says that it has changed', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const timeline = timelineOf([...wins(0, 'a', 'b', 2), ...terms(5000), ...wins(2200, 'b', 'c', 3)]);
  const before = structuredClone(await timeline.recentStories());
  for (const moment of momentsOf([[1000, 'a', killed]])) timeline.add(moment);
  expect(await timeline.recentStories()).toEqual(before);
  const { version } = timeline;
  vi.runAllTimers();
  expect(timeline.version).toBeGreaterThan(version);
  expect(await timeline.recentStories()).toEqual(timelineOf([...FAILOVER, ...terms(5000)]).stories);
});

// A round has four moments, so each shift cuts it in another place.
it.each([0, 1, 2, 3])(
  'a full timeline still knows how many voters a candidate has asked (shift %d)',
  (shift) => {
    const before: Scene = Array.from({ length: shift }, () => [500, 'c became follower at term 2']);
    const rounds = Array.from({ length: 13_000 }, (_, round) => stands(2000 + round, 'c', 3 + round)).flat();
    const timeline = timelineOf([
      ...wins(0, 'a', 'b', 2),
      ...before,
      [1000, 'a', killed],
      [1001, 'b', killed],
      ...rounds,
    ]);
    expect(timeline.dropped).toBeGreaterThan(0);
    const facts = timeline.stories.flatMap(({ parts }) => parts.map(({ fact }) => fact));
    expect(facts.filter(({ kind }) => kind === 'no-quorum')).toEqual([
      { kind: 'no-quorum', together: 1, voters: 3 },
    ]);
  },
);

it('a name that is learnt late is used in earlier moments', () => {
  const timeline = timelineOf([[1, 'raft.node: b elected leader a at term 2']]);
  timeline.name('a', 'n1');
  expect(timeline.moments[0]?.what).toMatchObject({ peer: 'n1' });
});

it('a picture has the votes and the silence before them, but only the faults when it is crowded', () => {
  const { marks, silences } = timelineOf(FAILOVER).picture(frame);
  expect(marks.map(({ node, what }) => `${node} ${what.kind}`)).toEqual([
    'a ends',
    'b asks',
    'b asks',
    'c votes',
  ]);
  expect(silences).toEqual([{ node: 'b', from: 1e6, to: 2.2e6 }]);
  expect(timelineOf([...FAILOVER, ...terms(500)]).picture(frame).marks).toMatchObject([{ what: killed }]);
});

it('a picture has no lines of the log, which a recording can make very long', () => {
  const timeline = new Timeline();
  for (const moment of momentsOf(FAILOVER)) timeline.add({ ...moment, line: 'x'.repeat(60_000) });
  expect(JSON.stringify(timeline.picture(frame)).length).toBeLessThan(10_000);
});

it('a picture has only so many silences, however many stories begin at one moment', () => {
  const falls = Array.from({ length: 2000 }, (_, term): Scene => [
    [4000, `a became leader at term ${term}`],
    [4000, 'a stepped down to follower since quorum is not active'],
    [4000, `a became candidate at term ${term + 1}`],
  ]);
  const timeline = timelineOf([[1000, 'b', killed], ...falls.flat()]);
  expect(timeline.picture({ ...frame, to: 2e6 }).silences).toHaveLength(500);
});

it('a picture has only so many flags, however many lanes are full of them', () => {
  const flagsOf = (lanes: number) => {
    const scene: Scene = Array.from({ length: 400 * lanes }, (_, index) => [
      1000 + 10 * Math.floor(index / lanes),
      `n${index % lanes}`,
      killed,
    ]);
    return timelineOf(scene).picture(frame).marks;
  };
  expect(flagsOf(3)).toHaveLength(1200);
  const crowded = flagsOf(32);
  expect(crowded.length).toBeLessThanOrEqual(1500);
  expect(new Set(crowded.map(({ node }) => node)).size).toBe(32);
});

it('a story says that no write was lost only once the workload has checked that', () => {
  const timeline = timelineOf(FAILOVER);
  const told = () =>
    timeline.stories
      .map((story) => timeline.withClients(story))
      .at(-1)
      ?.parts.at(-1)?.fact;
  expect(told()?.kind).toBe('wins');
  const samples = [0.5e6, 1.5e6, 2.3e6, 4e6].map((at) => ({ at, writes: 0, failed: 3, latency: null }));
  timeline.addClients({ samples, outages: [{ from: 1e6, to: 2e6 }] });
  timeline.addClients({ samples, outages: [{ from: 1e6, to: 2.41e6 }] });
  expect(told()).toEqual({ kind: 'clients', outage: 1.41e6, failed: 6, lost: 'not-yet' });
  timeline.add({
    at: 5e6,
    node: CLUSTER,
    what: { kind: 'load-ends', check: { missing: 0, wrong: 0 } },
    line: null,
  });
  expect(told()).toMatchObject({ lost: 0 });
});

it('a recording with very many outages has only its latest kept', () => {
  const timeline = new Timeline();
  const outages = Array.from({ length: 200_000 }, (_, from) => ({ from, to: from + 1 }));
  const samples = outages.map(({ from }) => ({ at: from, writes: 0, failed: 1, latency: null }));
  timeline.addClients({ samples, outages });
  expect(timeline.clients.outages.length).toBeLessThanOrEqual(72_000);
  expect(timeline.clients.samples.length).toBeLessThanOrEqual(72_000);
  expect(timeline.clients.outages.at(-1)).toEqual(outages.at(-1));
});

it('a full timeline counts what it drops, and still knows what a quiet node is', () => {
  const timeline = timelineOf([...FAILOVER, ...terms(60_000)]);
  expect(timeline.moments.length).toBeLessThanOrEqual(50_000);
  expect(timeline.moments.length + timeline.dropped).toBe(FAILOVER.length + 60_000);
  const { lanes } = timeline.picture({ from: 70e6, to: 71e6, pixels: 10 });
  expect(lanes.map(({ spans }) => spans[0]?.phase)).toEqual(['down', 'leader', 'follower']);
});

it('a clock that is set back during an election changes neither its story nor what the clients saw', () => {
  const clock = vi.spyOn(Date, 'now');
  vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => void vi.restoreAllMocks());
  clock.mockReturnValue(61_500);
  const timeline = timelineOf([...wins(60_000, 'a', 'b', 2), [61_000, 'a', killed]]);
  const atStart = clockRollback.lag();
  timeline.addClients({ samples: [], outages: [{ from: 61e6, to: 61.5e6 }] }, atStart);
  clock.mockReturnValue(1500);
  for (const moment of momentsOf(wins(2200, 'b', 'c', 3))) timeline.add(moment);
  timeline.addClients({ samples: [], outages: [{ from: 61e6, to: 62.3e6 }] }, atStart);
  expect(timeline.stories).toEqual(timelineOf(FAILOVER).stories);
  expect(timeline.clients.outages).toEqual([{ from: 1e6, to: 2.3e6 }]);
});

it('shows a workload at the present time after the computer has slept', () => {
  const clock = vi.spyOn(Date, 'now').mockReturnValue(60_000);
  vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => void vi.restoreAllMocks());
  const timeline = timelineOf([]);
  const atStart = clockRollback.lag();
  timeline.addClients({ samples: [], outages: [{ from: 58e6, to: 59e6 }] }, atStart);
  clock.mockReturnValue(160_000);
  timeline.addClients({ samples: [], outages: [{ from: 61e6, to: 62e6 }] }, atStart);
  expect(timeline.clients.outages.map(({ from }) => from)).toEqual([58e6, 161e6]);
});
