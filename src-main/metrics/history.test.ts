import { type Figure, FIGURES } from '@shared/contract/metrics';
import { expect, it } from 'vitest';
import { scrapeAt } from '../etcd/metrics/scrape.fixture';
import { History } from './history';

type Step = readonly [seconds: number, lines: readonly string[] | null];

function historyOf(steps: readonly Step[]): History {
  const history = new History();
  for (const [seconds, lines] of steps) {
    const latest = lines && scrapeAt(seconds, lines);
    const member = { memberId: 'a1', name: 'n1', endpoint: null, latest, earlier: [], problem: null };
    history.add({ at: seconds * 1000, clusterId: 'c', members: [member] });
  }
  return history;
}

const valuesOf = (history: History, figure: Figure) =>
  [...history.pointsOf('a1')].filter((_, at) => FIGURES[at % FIGURES.length] === figure);
const cpu = (seconds: number, started = 1) => [
  `process_cpu_seconds_total ${seconds}`,
  `process_start_time_seconds ${started}`,
];

it.each<[string, Step[], number[]]>([
  [
    'a missed scrape',
    [
      [10, null],
      [15, cpu(15)],
      [20, cpu(20)],
    ],
    [NaN, NaN, 1],
  ],
  [
    'a restart',
    [
      [10, cpu(900, 2)],
      [15, cpu(905, 2)],
    ],
    [NaN, 1],
  ],
  [
    'a counter that fell',
    [
      [10, cpu(1)],
      [15, cpu(6)],
    ],
    [NaN, 1],
  ],
  [
    'a sleep of the computer',
    [
      [600, cpu(600)],
      [605, cpu(605)],
    ],
    [NaN, NaN, 1],
  ],
])('%s is a gap', (_, steps, after) => {
  expect(valuesOf(historyOf([[0, cpu(0)], [5, cpu(5)], ...steps]), 'cpu')).toEqual([NaN, 1, ...after]);
});

it('keeps an hour', () => {
  const history = historyOf(Array.from({ length: 200 }, (_, at) => [at * 30, cpu(at * 15)]));
  expect(history.times).toHaveLength(121);
  expect(new Set(valuesOf(history, 'cpu'))).toEqual(new Set([0.5]));
});

it('keeps its times in order when the clock is set back', () => {
  const history = historyOf([
    [0, cpu(0)],
    [30, cpu(30)],
    [60, cpu(60)],
    [20, cpu(90)],
  ]);
  expect(history.times).toEqual([0, 19_999, 20_000]);
  expect(valuesOf(history, 'cpu')).toEqual([NaN, NaN, NaN]);
});

it('marks an election, but not the leader that it finds', () => {
  const leads = (changes: number) => [
    'etcd_server_is_leader 1',
    `etcd_server_leader_changes_seen_total ${changes}`,
  ];
  const { elections } = historyOf([
    [0, leads(3)],
    [5, leads(3)],
    [10, leads(4)],
    [15, leads(4)],
  ]);
  expect(elections).toEqual([{ kind: 'election', at: 10_000, node: 'n1' }]);
});
