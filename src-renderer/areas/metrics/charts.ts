import type { ChartedMember, ChartName, Figure } from '@shared/contract/metrics';
import { LIMITS, type Limits } from '@shared/etcd/limits';
import { t, type TextKey } from '../../i18n/text';
import { formatAmount, formatBytes, formatMs } from '../../words/format';

/** What a chart draws for each member. */
export interface Chart {
  readonly figure: Figure;
  /** A second, dashed line, and the text that tells both figures. */
  readonly second?: { readonly figure: Figure; readonly text: TextKey };
  readonly format: (value: number) => string;
  /** Whether `format` counts in powers of 1024, which the ticks then follow. */
  readonly isBinary?: boolean;
  readonly limits?: Limits;
  /** The top of the axis while all figures are lower. Without it, the axis is logarithmic and shows every limit. */
  readonly least?: number;
}

/** A line across a chart. */
export interface LimitLine {
  readonly value: number;
  readonly label: string;
  readonly isCritical: boolean;
}

const seconds = (value: number) => formatMs(value * 1000);
const bytes = (value: number) => formatBytes(Math.round(value));
const perSecond = (value: number) => t('metrics.perSecond', { count: formatAmount(value) });

/** A share as a percentage. */
export function formatShare(share: number): string {
  return t('metrics.percent', {
    count: share > 0 && share < 0.001 ? `<${formatAmount(0.1)}` : formatAmount(share * 100),
  });
}

export const charts: Readonly<Record<ChartName, Chart>> = {
  logSync: { figure: 'logSync', format: seconds, limits: LIMITS.logSync },
  commit: { figure: 'commit', format: seconds, limits: LIMITS.commit },
  peerRoundTrip: { figure: 'peerRoundTrip', format: seconds, limits: LIMITS.peerRoundTrip },
  proposals: {
    figure: 'proposals',
    second: { figure: 'failedProposals', text: 'metrics.both.proposals' },
    format: perSecond,
    limits: LIMITS.failedProposals,
    least: 6,
  },
  requests: {
    figure: 'requests',
    second: { figure: 'failedRequests', text: 'metrics.both.requests' },
    format: perSecond,
    least: 4,
  },
  watchers: {
    figure: 'watchers',
    second: { figure: 'slowWatchers', text: 'metrics.both.watchers' },
    format: formatAmount,
    least: 4,
  },
  size: {
    figure: 'size',
    second: { figure: 'sizeInUse', text: 'metrics.both.size' },
    format: (value) => formatBytes(Math.round(value)),
    isBinary: true,
    least: 1000,
  },
  memory: { figure: 'memory', format: bytes, least: 1000 },
  cpu: { figure: 'cpu', format: formatShare, least: 0.04 },
};

/** etcd's limits for a chart, lowest first. Those of the size follow the smallest quota. */
export function limitLinesOf(name: ChartName, members: readonly ChartedMember[]): LimitLine[] {
  const { limits = {}, format } = charts[name];
  const quota = Math.min(...members.flatMap((member) => member.quota ?? []));
  if (name === 'size' && Number.isFinite(quota)) {
    const { warning } = LIMITS.quota;
    return [
      {
        value: quota * warning,
        label: t('metrics.limit.warning', { value: formatShare(warning) }),
        isCritical: false,
      },
      { value: quota, label: t('metrics.quota', { value: formatBytes(quota) }), isCritical: true },
    ];
  }
  return (['advised', 'warning', 'critical'] as const).flatMap((kind) => {
    const value = limits[kind];
    if (value === undefined) return [];
    const text = name === 'proposals' ? t('metrics.failed', { value: format(value) }) : format(value);
    return { value, label: t(`metrics.limit.${kind}`, { value: text }), isCritical: kind === 'critical' };
  });
}
