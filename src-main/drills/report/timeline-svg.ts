import { textWidth } from '@shared/text-width';
import type { Period } from '@shared/contract/moments';
import type { Phase } from '@shared/contract/timeline';
import { escapeHtml } from '../../base/host/notice-page';
import type { HostTexts } from '../../base/texts';
import type { Timeline } from '../../timeline/timeline';

const [WIDTH, NAMES, ROW, BAND, LETTER] = [1000, 60, 30, 20, 7];
/** The colours of the window's light theme. */
const fills: Readonly<Record<Phase | 'cutOff' | 'writes' | 'ink', string>> = {
  leader: '#f0b429',
  follower: '#2d6a94',
  'pre-candidate': '#a83390',
  candidate: '#a83390',
  learner: '#187067',
  paused: '#5d6778',
  down: '#b3303a',
  starting: '#5f6374',
  unknown: '#5f6374',
  cutOff: '#7b45b8',
  writes: '#1f7046',
  ink: '#1c1d26',
};

/** SVG that needs no script. */
export type Picture = (words: HostTexts['drill']) => string;

/** How much succeeded and failed in a period. All bars of a picture have one unit. */
export type Bar = Period & { readonly succeeded: number; readonly failed: number };

/** All of a timeline: its lanes, and below them a program's `calls`, or else the workload's writes, and the failures. */
export function timelineSvg(timeline: Timeline, calls?: readonly Bar[]): Picture {
  const frame = { from: timeline.moments[0]?.at ?? 0, to: timeline.end, pixels: WIDTH / 2 };
  const { lanes, clients } = timeline.picture(frame);
  const writes = (clients ?? []).map((bar) => ({
    ...bar,
    succeeded: bar.writesPerSecond,
    failed: bar.failedPerSecond,
  }));
  return (said) =>
    drawn(frame, lanes, { name: calls ? said.successes : said.writes, all: calls ?? writes }, said);
}

function drawn(
  frame: Period,
  lanes: ReturnType<Timeline['picture']>['lanes'],
  load: { readonly name: string; readonly all: readonly Bar[] },
  said: HostTexts['drill'],
): string {
  const xOf = (at: number) =>
    NAMES + Math.round(((at - frame.from) / (frame.to - frame.from)) * (WIDTH - NAMES));
  const box = ({ from, to }: Period, y: number, height: number, fill: string, title = '') =>
    element(
      'rect',
      { x: xOf(from), y, width: Math.max(1, xOf(to) - xOf(from)), height, fill },
      title && element('title', {}, escapeHtml(title)),
    );
  const label = (text: string, x: number, row: number, fill = fills.ink) =>
    element('text', { x, y: row * ROW + 14, fill }, escapeHtml(text));
  const bands = lanes.flatMap(({ node, spans }, row) => [
    label(node, 0, row),
    ...spans.map((span) => {
      const text = said.span(span);
      const look = span.isCutOff ? 'cutOff' : span.phase;
      const hasRoom = xOf(span.to) - xOf(span.from) > textWidth(text) * LETTER + 5;
      const words = hasRoom
        ? label(text, xOf(span.from) + 5, row, look === 'leader' ? fills.ink : '#fff')
        : '';
      return box(span, row * ROW, BAND, fills[look], text) + words;
    }),
  ]);
  const max = load.all.reduce((most, bar) => Math.max(most, bar.succeeded, bar.failed), 1);
  const bars = (name: string, figure: 'succeeded' | 'failed', row: number, fill: string) => [
    label(name, 0, row),
    ...load.all.map((bar) => {
      const height = Math.ceil((bar[figure] / max) * BAND);
      return box(bar, row * ROW + BAND - height, height, fill);
    }),
  ];
  const seconds = (frame.to - frame.from) / 1e6;
  const step = [1, 2, 5, 10, 30, 60, 300].find((each) => seconds / each <= 12) ?? 600;
  const axis = Array.from({ length: Math.round(seconds / step) }, (_, index) =>
    label(`${index * step} s`, xOf(frame.from + index * step * 1e6), lanes.length + 2),
  );
  const parts = [
    ...bands,
    ...bars(load.name, 'succeeded', lanes.length, fills.writes),
    ...bars(said.failures, 'failed', lanes.length + 1, fills.down),
    ...axis,
  ];
  return element(
    'svg',
    { viewBox: `0 0 ${WIDTH} ${(lanes.length + 3) * ROW}`, 'font-size': 12 },
    parts.join(''),
  );
}

function element(
  name: string,
  attributes: Readonly<Record<string, string | number>>,
  content: string,
): string {
  const pairs = Object.entries(attributes).map(([attribute, value]) => ` ${attribute}="${value}"`);
  return `<${name}${pairs.join('')}>${content}</${name}>`;
}
