import { raftRole } from '@shared/contract/moments';
import { phases } from '@shared/contract/timeline';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { cutOff, healed, killed, momentsOf, type Scene } from '../raft/moments.fixture';
import { Lane } from './lane';

function spansOf(scene: Scene, toMs = 100, pixels = 1000): readonly string[] {
  const lane = new Lane();
  for (const moment of momentsOf(scene)) lane.add(moment);
  return lane
    .spans({ from: 0, to: toMs * 1000, pixels }, Infinity)
    .map(({ from, phase, isCutOff }) => `${from / 1000} ${phase}${isCutOff ? ', cut off' : ''}`);
}

it.each<[what: string, scene: Scene, spans: readonly string[]]>([
  [
    'is the same after a pause',
    [
      [20, 'a', { kind: 'pauses' }],
      [30, 'a', { kind: 'resumes' }],
    ],
    ['20 paused', '30 leader'],
  ],
  [
    'keeps its role while it is cut off',
    [
      [20, 'a', cutOff],
      [30, 'a', healed],
    ],
    ['20 leader, cut off', '30 leader'],
  ],
  [
    'is not known since its last line when nobody saw it end',
    [[50, 'a', { kind: 'starts', quietSince: 20_000 }]],
    ['20 unknown', '50 starting'],
  ],
  [
    'is down since its kill, although that is told late',
    [
      [50, 'a', { kind: 'starts', quietSince: 20_000 }],
      [30, 'a', killed],
    ],
    ['30 down', '50 starting'],
  ],
  [
    'stays down while it hands over',
    [
      [20, 'a', { kind: 'stops' }],
      [21, 'a became follower at term 3'],
    ],
    ['20 down'],
  ],
  [
    'follows as a learner',
    [
      [20, 'a switched to configuration voters=(11) learners=(10)'],
      [20, 'a became follower at term 3'],
    ],
    ['20 learner'],
  ],
])('a node %s', (_what, scene, spans) => {
  expect(spansOf([[10, 'a became leader at term 2'], ...scene])).toEqual(['10 leader', ...spans]);
});

it('one short pause among 100,000 terms does not vanish, and the rest is one span at each side', () => {
  const terms = Array.from(
    { length: 100_000 },
    (_, term) => [term, `a became follower at term ${term}`] as const,
  );
  const pause: Scene = [
    [50_500, 'a', { kind: 'pauses' }],
    [50_501, 'a', { kind: 'resumes' }],
  ];
  expect(spansOf([...terms, ...pause], 100_000, 100)).toEqual([
    '0 follower',
    '50000 paused',
    '51000 follower',
  ]);
});

it('a lane has no gap, at most a span a pixel, and leaves nothing rare out', () => {
  const turns = fc.array(fc.record({ at: fc.nat(1500), role: fc.constantFrom(...raftRole.options) }), {
    size: 'medium',
  });
  const frames = fc.record({
    from: fc.nat(500),
    to: fc.integer({ min: 501, max: 1300 }),
    pixels: fc.integer({ min: 1, max: 60 }),
  });
  fc.assert(
    fc.property(turns, frames, (later, frame) => {
      const lane = new Lane();
      const all = [{ at: 0, role: 'follower' as const }, ...later];
      for (const { at, role } of all)
        lane.add({ at, node: 'a', what: { kind: 'became', role, term: '1' }, line: null });
      const spans = lane.spans(frame, Infinity);
      expect([...spans.map(({ from }) => from), frame.to]).toEqual([
        frame.from,
        ...spans.map(({ to }) => to),
      ]);
      expect(spans.length).toBeLessThanOrEqual(frame.pixels + 1);
      // Each phase is shown where it was, or something rarer is.
      for (const [index, { at, role }] of all.sort((one, other) => one.at - other.at).entries()) {
        const end = all[index + 1]?.at ?? Infinity;
        for (const { phase } of spans.filter(({ from, to }) => end > at && to > at && from < end))
          expect(phases.indexOf(phase)).toBeLessThanOrEqual(phases.indexOf(role));
      }
    }),
  );
});
