import { expect, it } from 'vitest';
import { reportOf } from '../../../src-main/drills/report/report';
import { momentsOf, type Scene, stands, wins } from '../../../src-main/raft/moments.fixture';
import { Timeline } from '../../../src-main/timeline/timeline';

/** The changes of leader in the report, after a was elected and then paused. */
function failoversOf(scene: Scene): readonly string[] {
  const timeline = new Timeline();
  for (const moment of momentsOf([...wins(0, 'a', 'b', 2), [1000, 'a', { kind: 'pauses' }], ...scene]))
    timeline.add(moment);
  expect(timeline.stories).toMatchObject([{}, { about: 'a', to: expect.any(Number) as number }]);
  return reportOf({ steps: [] }, null, timeline).failovers.map(({ from, to }) => `${from} to ${to}`);
}

it('a report lists an election', () => {
  expect(failoversOf(wins(2000, 'b', 'c', 3))).toEqual(['a to b']);
});

it('a report lists no election when a paused leader comes back in its own term', () => {
  const scene: Scene = [
    ...stands(1900, 'b', 2, 'Pre'),
    [2000, 'a', { kind: 'resumes' }],
    [2010, 'raft.node: b elected leader a at term 2'],
  ];
  expect(failoversOf(scene)).toEqual([]);
});
