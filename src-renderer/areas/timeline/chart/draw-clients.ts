import type { ClientBar } from '@shared/contract/timeline';
import { t } from '../../../i18n/text';
import { formatMicros, formatNumber } from '../../../words/format';
import { CLIENT_ROW, type Sheet } from './sheet';

/** The height of a row's bars; its legend is above them. Px. */
const HIGH = CLIENT_ROW - 17;
/** Where the logarithmic scale of latencies begins. Microseconds. */
const FASTEST = 100;

interface Series {
  readonly colour: string;
  readonly legend: string;
  /** From 0 to 1. */
  readonly shareOf: (bar: ClientBar) => number;
}

/** Draws two rows from `top` on: writes and failures a second, and latency. */
export function drawClients(sheet: Sheet, bars: readonly ClientBar[], top: number): void {
  const max = (figure: (bar: ClientBar) => number) => Math.round(Math.max(0, ...bars.map(figure)));
  const [writes, failed] = [max((bar) => bar.writesPerSecond), max((bar) => bar.failedPerSecond)];
  const both = max((bar) => bar.writesPerSecond + bar.failedPerSecond) || 1;
  drawRow(sheet, bars, top, t('timeline.clients.writes'), [
    {
      colour: 'ok',
      legend: t('timeline.clients.acknowledged', { n: formatNumber(writes) }),
      shareOf: (bar) => bar.writesPerSecond / both,
    },
    {
      colour: 'danger',
      legend: failed > 0 ? t('timeline.clients.failed', { n: formatNumber(failed) }) : '',
      shareOf: (bar) => (bar.writesPerSecond + bar.failedPerSecond) / both,
    },
  ]);
  const scaled = (micros = 0) => Math.log(Math.max(1, micros / FASTEST));
  const slowest = scaled(max((bar) => bar.latency?.p99 ?? 0)) || 1;
  const latency = (figure: 'p50' | 'p99', colour: string): Series => ({
    colour,
    legend: t(`timeline.clients.${figure}`, {
      time: formatMicros(max((bar) => bar.latency?.[figure] ?? 0)),
    }),
    shareOf: (bar) => scaled(bar.latency?.[figure]) / slowest,
  });
  drawRow(sheet, bars, top + CLIENT_ROW, t('timeline.clients.latency'), [
    latency('p50', 'accent'),
    latency('p99', 'ink-faint'),
  ]);
}

/** The first series is in front. */
function drawRow(
  sheet: Sheet,
  bars: readonly ClientBar[],
  top: number,
  name: string,
  all: readonly Series[],
): void {
  const foot = top + CLIENT_ROW;
  sheet.write([name], 'ink-muted', 8, foot - HIGH / 2, sheet.left);
  if (bars.length === 0) return;
  for (const { colour, shareOf } of all.toReversed()) {
    const context = sheet.use(colour);
    for (const bar of bars) {
      const left = Math.round(sheet.xOf(bar.from));
      context.fillRect(left, foot, Math.round(sheet.xOf(bar.to)) - left, -Math.ceil(shareOf(bar) * HIGH));
    }
  }
  let x = sheet.left;
  for (const { colour, legend } of all) x += sheet.write([legend], colour, x, top + 10, sheet.width - x) + 12;
}
