import type { Clock, RecordingHead } from '@shared/contract/timeline';
import { inTurn } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { formatMicros, formatNumber } from '../../../words/format';

/** What a reader must know of where a recording comes from; '' for nothing. */
export function originText({ origin }: RecordingHead): string {
  if (origin.kind !== 'logs') return origin.kind === 'remote' ? t('replay.ofRemote') : '';
  const {
    clocks: [base, ...others],
    skipped,
    cut,
    hasWholeSeconds,
    clusters,
  } = origin;
  return inTurn([
    ...(cut > 0 ? [t('replay.cut', { n: formatNumber(cut) }, cut)] : []),
    ...(hasWholeSeconds ? [t('replay.wholeSeconds')] : []),
    ...(clusters > 1 ? [t('replay.clusters', { n: clusters })] : []),
    ...(base ? [t('replay.clock.base', base)] : []),
    ...others.map(clockText),
    ...(skipped > 0 ? [t('replay.skipped', { n: formatNumber(skipped) }, skipped)] : []),
  ]);
}

function clockText({ node, ahead, error, isCorrected }: Clock): string {
  if (ahead === null) return t('replay.clock.unknown', { node });
  const size = Math.abs(ahead);
  if (!isCorrected)
    return t(error === null ? 'replay.clock.seems' : 'replay.clock.agrees', {
      node,
      time: formatMicros(size + (error ?? 0)),
    });
  const within = error === null ? t('replay.clock.oneWay') : `± ${formatMicros(error)}`;
  return t(ahead > 0 ? 'replay.clock.ahead' : 'replay.clock.behind', {
    node,
    time: formatMicros(size),
    within,
  });
}
