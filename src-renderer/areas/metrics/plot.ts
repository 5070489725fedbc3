import type { MetricsMark } from '@shared/contract/metrics';
import uPlot from 'uplot';
import { formatClock } from '../../words/format';
import type { Chart, LimitLine } from './charts';

export interface Line {
  /** A CSS variable, as `var(--name)`. */
  readonly colour: string;
  readonly isDashed: boolean;
}

/** What changes with each scrape. Times are milliseconds since 1970. */
export interface Scene {
  readonly from: number;
  readonly to: number;
  readonly limits: readonly LimitLine[];
  readonly marks: readonly MetricsMark[];
}

interface Setup {
  readonly chart: Chart;
  readonly lines: readonly Line[];
  readonly scene: () => Scene;
  /** The interface size. The plot itself is not zoomed, so that it stays sharp and the pointer's place is right. */
  readonly scale: number;
  /** Called with the index under the pointer. */
  readonly pointed: (index: number | null) => void;
}

/** The bottom of a logarithmic axis. Seconds. */
const LOG_FROM = 0.0001;
const POWERS_OF_TWO = Array.from({ length: 44 }, (_, power) => 2 ** power);

/** The options of a plot, in the colours that the theme has now. */
export function plotOptions({
  chart,
  lines,
  scene,
  scale,
  pointed,
}: Setup): Omit<uPlot.Options, 'width' | 'height'> {
  const { least } = chart;
  const axis = {
    stroke: colourNow('var(--ink-muted)'),
    font: fontOf(11 * scale),
    grid: { stroke: colourNow('var(--line)'), width: 1 },
    ticks: { show: false },
  };
  const top = (max: number | null) => {
    const limits = scene().limits.map(({ value }) => value);
    // A far limit would press the lines flat.
    const shown = least === undefined ? limits : limits.filter((value) => value < 4 * (max ?? 0));
    return Math.max(max ?? 0, least ?? 0, ...shown);
  };
  return {
    ms: 1,
    legend: { show: false },
    padding: [8 * scale, 16 * scale, 0, 0],
    cursor: { y: false, drag: { x: false, y: false }, points: { show: false }, sync: { key: 'metrics' } },
    scales: {
      x: { range: () => [scene().from, scene().to] },
      // eslint-disable-next-line @typescript-eslint/no-unsafe-enum-assignment -- uPlot has the enum only as a type. 3 is logarithmic.
      y:
        least === undefined
          ? { distr: 3, range: (_, __, max) => [LOG_FROM, top(max) * 3] }
          : { range: (_, __, max) => [0, top(max) * 1.15] },
    },
    axes: [
      {
        ...axis,
        size: 22 * scale,
        space: 64 * scale,
        incrs: [0.25, 0.5, 1, 2, 5, 10, 15, 30].map((each) => each * 60_000),
        values: (_, times) => clockTexts(times),
      },
      {
        ...axis,
        size: 54 * scale,
        space: 24 * scale,
        ...(least === undefined && {
          splits: (_, __, ___, max) => powersOfTen(max),
          filter: (_, all) => all,
        }),
        ...(chart.isBinary && { incrs: POWERS_OF_TWO }),
        values: (_, values) => values.map(chart.format),
      },
    ],
    series: [
      {},
      ...lines.map(({ colour, isDashed }) => ({
        stroke: colourNow(colour),
        width: (isDashed ? 1 : 1.5) * scale,
        ...(isDashed && { dash: [4, 3].map((each) => each * scale * uPlot.pxRatio) }),
        points: { show: false, filter: lonePoints, size: 4 * scale, fill: colourNow(colour) },
      })),
    ],
    hooks: {
      draw: [(plot) => drawScene(plot, scene(), scale * uPlot.pxRatio)],
      setCursor: [({ cursor }) => pointed(cursor.idx ?? null)],
    },
  };
}

function drawScene(plot: uPlot, { from, limits, marks }: Scene, px: number): void {
  const { ctx } = plot;
  const { left, top, width, height } = plot.bbox;
  const line = (
    colour: string,
    dash: number,
    [x1, y1, x2, y2]: readonly [number, number, number, number],
  ) => {
    ctx.strokeStyle = ctx.fillStyle = colour;
    ctx.setLineDash(dash === 0 ? [] : [dash * px, dash * px]);
    ctx.beginPath();
    ctx.moveTo(x1, y1);
    ctx.lineTo(x2, y2);
    ctx.stroke();
  };
  const [surface, leader, danger, warn] = [
    colourNow('var(--surface)'),
    colourNow('var(--leader-line)'),
    colourNow('var(--danger)'),
    colourNow('var(--warn)'),
  ];
  ctx.save();
  ctx.lineWidth = px;
  for (const { kind, at } of marks.filter((mark) => mark.at >= from)) {
    const x = Math.min(plot.valToPos(at, 'x', true), left + width);
    line(kind === 'election' ? leader : danger, kind === 'election' ? 0 : 2, [x, top, x, top + height]);
  }
  ctx.font = fontOf(10 * px);
  ctx.textAlign = 'left';
  ctx.textBaseline = 'middle';
  const shown = limits
    .map((limit) => ({
      ...limit,
      y: plot.valToPos(limit.value, 'y', true),
      colour: limit.isCritical ? danger : warn,
    }))
    .filter(({ y }) => y >= top);
  for (const { y, colour } of shown) line(colour, 5, [left, y, left + width, y]);
  // Each label covers the lines behind it.
  const [tall, margin] = [12 * px, 4 * px];
  for (const { y, colour, label, isCritical } of shown) {
    // A critical limit lies close above another.
    const isOver = isCritical || y + px + tall > top + height;
    const labelTop = isOver ? y - px - tall : y + px;
    ctx.fillStyle = surface;
    ctx.fillRect(left, labelTop, ctx.measureText(label).width + 2 * margin, tall);
    ctx.fillStyle = colour;
    ctx.fillText(label, left + margin, labelTop + tall / 2);
  }
  ctx.restore();
}

/** The points that no line shows. */
function lonePoints({ data }: uPlot, series: number): number[] {
  const values = data[series] ?? [];
  const isValue = (index: number) => typeof values[index] === 'number';
  return Array.from(values, (_, index) => index).filter(
    (at) => isValue(at) && !isValue(at - 1) && !isValue(at + 1),
  );
}

function powersOfTen(max: number): number[] {
  return [0.001, 0.01, 0.1, 1, 10].filter((value) => value <= max);
}

/** With seconds only where a tick needs them. */
function clockTexts(times: readonly number[]): string[] {
  const texts = times.map((time) => formatClock(new Date(time).toISOString()));
  return texts.every((text) => text.endsWith(':00')) ? texts.map((text) => text.slice(0, -3)) : texts;
}

/** A canvas does not know CSS variables. */
function colourNow(variable: string): string {
  return getComputedStyle(document.documentElement).getPropertyValue(variable.slice('var('.length, -1));
}

function fontOf(px: number): string {
  return `${Math.round(px)}px ${getComputedStyle(document.body).fontFamily}`;
}
