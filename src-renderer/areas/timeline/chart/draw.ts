import { CLUSTER, type Moment } from '@shared/contract/moments';
import type { Phase, Picture, Span } from '@shared/contract/timeline';
import { shown } from '@shared/visible-text';
import { t } from '../../../i18n/text';
import { faultText } from '../../../words/faults';
import { formatMicros, formatNumber } from '../../../words/format';
import { marksOf } from './domain';
import { drawClients } from './draw-clients';
import { AXIS, BAND, CLIENT_ROW, LANE, type Sheet } from './sheet';

/** Px between two marks of the axis, at least. */
const MARK_AIR = 110;
/** No text fits into less. Px. */
const MIN_TEXT = 30;

const fills: Readonly<Record<Phase, string>> = {
  leader: 'leader-fill',
  follower: 'follower',
  'pre-candidate': 'candidate',
  candidate: 'candidate',
  learner: 'learner',
  paused: 'paused',
  down: 'down',
  starting: 'ink-faint',
  unknown: 'stroke',
};

/** The flags of faults stand above the lanes. Px. */
const FLAGS = 12;

export function heightOf({ lanes, clients }: Picture): number {
  return FLAGS + lanes.length * LANE + (clients ? 2 * CLIENT_ROW : 0) + AXIS;
}

/** Room for the names at the left. Px. */
export function namesWidth({ lanes, clients }: Picture): number {
  return Math.min(160, 20 + 7 * Math.max(clients ? 7 : 3, ...lanes.map(({ node }) => node.length)));
}

/** Draws the lanes, what passed between them, the clients and the axis. `cursor` is the chosen time. */
export function draw(sheet: Sheet, picture: Picture, cursor: number | null): void {
  const tops = new Map(picture.lanes.map(({ node }, index) => [node, FLAGS + (index + 1) * LANE - BAND]));
  const bottom = heightOf(picture) - AXIS;
  const isVisible = (at: number) => at >= sheet.domain.from && at <= sheet.domain.to;
  const marks = picture.marks.filter(({ at }) => isVisible(at));
  drawAxis(sheet, bottom);
  for (const { node, spans } of picture.lanes) {
    const top = tops.get(node) ?? 0;
    sheet.use('ink').fillText(String(shown(node)), 8, top + BAND / 2, sheet.left - 12);
    for (const span of spans) drawSpan(sheet, span, top);
  }
  drawFlags(
    sheet,
    marks.filter(({ node }) => node === CLUSTER),
    1,
    bottom,
  );
  for (const silence of picture.silences) drawSilence(sheet, silence, tops.get(silence.node) ?? 0);
  for (const mark of marks) drawMessage(sheet, mark, tops);
  for (const [node, top] of tops)
    drawFlags(
      sheet,
      marks.filter((mark) => mark.node === node),
      top - 14,
      top + BAND,
    );
  if (picture.clients) drawClients(sheet, picture.clients, bottom - 2 * CLIENT_ROW);
  if (cursor !== null && isVisible(cursor))
    sheet.use('accent').fillRect(sheet.xOf(cursor) - 1, 0, 2, bottom + 4);
}

function drawAxis(sheet: Sheet, bottom: number): void {
  let free = sheet.left;
  const max = Math.max(2, Math.floor((sheet.width - sheet.left) / MARK_AIR));
  for (const { at, text } of marksOf(sheet.domain, max)) {
    const x = Math.round(sheet.xOf(at));
    sheet.use('line').fillRect(x, 0, 1, bottom + 4);
    const { width } = sheet.context.measureText(text);
    const left = Math.min(sheet.width - width - 2, Math.max(sheet.left, x - width / 2));
    if (left >= free) free = left + sheet.write([text], 'ink-faint', left, bottom + AXIS / 2 + 2, width) + 8;
  }
}

function drawSpan(sheet: Sheet, { from, to, phase, term, isCutOff }: Span, top: number): void {
  if (to < sheet.domain.from || from > sheet.domain.to) return;
  const left = sheet.xOf(from);
  const length = sheet.xOf(to) - left;
  // Each is at least a pixel wide, and leaves a gap where there is room for one.
  const width = Math.max(1, length > 4 ? length - 1 : length);
  if (phase === 'down' || phase === 'unknown') {
    sheet.use(fills[phase]).fillRect(left, top + BAND / 2 - 1, width, phase === 'down' ? 2 : 1);
    return;
  }
  // A leader that is cut off still believes that it leads.
  const context = sheet.use(isCutOff && phase !== 'leader' ? 'cutoff' : fills[phase]);
  if (width < MIN_TEXT) {
    context.fillRect(left, top, width, BAND);
    return;
  }
  context.beginPath();
  context.roundRect(left, top, width, BAND, 3);
  context.fill();
  const role = t(`timeline.phase.${phase}`);
  const word = isCutOff ? t('timeline.phaseCutOff', { phase: role }) : role;
  const texts = [term === null ? word : t('timeline.phaseInTerm', { phase: word, term }), word, role];
  sheet.write(texts, phase === 'leader' ? 'on-leader' : 'canvas', left + 5, top + BAND / 2 + 0.5, width - 10);
}

/** A pole for each, and its words where they have room before the next one. */
function drawFlags(sheet: Sheet, marks: readonly Moment[], top: number, foot: number): void {
  let end = sheet.width;
  for (const mark of marks.toReversed()) {
    const flag = flagOf(mark);
    if (!flag) continue;
    const x = sheet.xOf(mark.at);
    const isLag = mark.what.kind === 'lags';
    sheet.use(flag.colour).fillRect(x, isLag ? top + 11 : top, 1.5, isLag ? 3 : foot - top);
    if (sheet.writeOver([flag.text], flag.colour, x + 5, top + 6, end - x - 10) > 0 || !isLag) end = x;
  }
}

function flagOf({ what }: Moment): { readonly text: string; readonly colour: string } | null {
  if (what.kind === 'dropped') return { text: t('timeline.flag.dropped'), colour: 'cutoff' };
  if (what.kind === 'ends' || what.kind === 'damaged')
    return { text: t(`timeline.flag.${what.how}`), colour: 'down' };
  if (what.kind === 'pauses') return { text: t('timeline.phase.paused'), colour: 'paused' };
  if (what.kind === 'sends-snapshot') return { text: t('timeline.flag.snapshot'), colour: 'learner' };
  if (what.kind === 'lags' && what.entries > 0)
    return { text: t('timeline.flag.lags', { n: formatNumber(what.entries) }), colour: 'warn' };
  if (what.kind !== 'fault') return null;
  return what.isOver
    ? { text: t('timeline.flag.healed'), colour: 'ok' }
    : { text: faultText(what.fault), colour: 'cutoff' };
}

function drawSilence(sheet: Sheet, { from, to }: Picture['silences'][number], top: number): void {
  const [left, right] = [sheet.xOf(from), sheet.xOf(to)];
  const time = formatMicros(to - from);
  sheet.use('candidate').fillRect(left, top - 2.5, right - left, 1.5);
  sheet.write([t('timeline.silence', { time }), time], 'candidate', left + 4, top - 9, right - left - 6);
}

/** An arrow from lane to lane; that of a question is dotted. */
function drawMessage(sheet: Sheet, { at, node, what }: Moment, tops: ReadonlyMap<string, number>): void {
  const [from, to] = [tops.get(node), 'peer' in what ? tops.get(what.peer) : undefined];
  if (from === undefined || to === undefined || from === to || what.kind === 'dropped') return;
  const [x, down] = [sheet.xOf(at), Math.sign(to - from)];
  const tip = to + (down > 0 ? 0 : BAND);
  const other = what.kind === 'asks' ? 'candidate' : 'learner';
  const context = sheet.use(what.kind === 'votes' ? (what.refusal ? 'danger' : 'ok') : other);
  context.lineWidth = 1.5;
  context.setLineDash(what.kind === 'asks' ? [2, 2] : []);
  context.stroke(new Path2D(`M${x},${from + (down > 0 ? BAND : 0)} V${tip}`));
  context.setLineDash([]);
  // A refusal ends in a bar, so that colour alone does not tell it.
  if (what.kind === 'votes' && what.refusal) context.fillRect(x - 4, tip - down * 2 - 1, 8, 2);
  else context.fill(new Path2D(`M${x},${tip} l-3.5,${-6 * down} h7 Z`));
}
