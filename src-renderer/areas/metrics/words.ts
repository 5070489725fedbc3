import type { ChartName, MetricsMark, Verdict } from '@shared/contract/metrics';
import { formatList, inTurn } from '../../i18n/list';
import { t, type TextKey } from '../../i18n/text';
import { wordsOf } from '../../words/happening';
import { charts, formatShare } from './charts';

type Judged = Extract<Verdict, { kind: 'judged' }>;

export function verdictText(chart: ChartName, verdict: Verdict): string {
  if (verdict.kind === 'few')
    return t(verdict.needed > 1 ? 'metrics.verdict.few' : 'metrics.verdict.waiting', verdict);
  if (verdict.kind !== 'judged')
    return t(chart === 'size' ? 'metrics.verdict.noQuota' : `metrics.verdict.${verdict.kind}`);
  const format = chart === 'requests' || chart === 'size' ? formatShare : charts[chart].format;
  const { member, isAbove, unjudged } = verdict;
  const value = isAbove ? t('metrics.above', { value: format(verdict.value) }) : format(verdict.value);
  const text = t(keyOf(chart, verdict), { member, value, limit: format(verdict.limit ?? 0) });
  return unjudged.length === 0
    ? text
    : inTurn([text, t('metrics.verdict.unjudged', { members: formatList(unjudged) })]);
}

function keyOf(chart: ChartName, { level, value }: Judged): TextKey {
  const state = level === 'ok' ? 'ok' : 'over';
  if (chart === 'memory' || chart === 'cpu') return `metrics.verdict.${chart}`;
  if (chart === 'size' && value >= 1) return 'metrics.verdict.size.full';
  if (chart === 'logSync' || chart === 'commit')
    return `metrics.verdict.disk.${level === 'advised' ? level : state}`;
  if ((chart === 'proposals' || chart === 'requests') && value === 0) return `metrics.verdict.${chart}.zero`;
  return `metrics.verdict.${chart}.${state}`;
}

/** A verdict is good only when it has a limit, and covers every member. */
export function toneOf(verdict: Verdict): 'ok' | 'warn' | 'danger' | 'neutral' {
  if (verdict.kind !== 'judged' || verdict.limit === null) return 'neutral';
  if (verdict.level === 'ok') return verdict.unjudged.length === 0 ? 'ok' : 'neutral';
  return verdict.level === 'critical' ? 'danger' : 'warn';
}

export function markText(mark: MetricsMark): string {
  if (mark.kind === 'election') return t('metrics.marks.won', mark);
  return t('metrics.marks.happened', { node: mark.node, what: wordsOf({ ...mark, line: null }) }).trim();
}
