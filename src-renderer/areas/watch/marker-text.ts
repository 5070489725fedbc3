import type { WatchMarker } from '@shared/contract/watch';
import { failureText } from '../../i18n/failure-text';
import { t } from '../../i18n/text';
import { formatDateTime, formatMs, formatNumber } from '../../words/format';

/** What happened to a watch, as a sentence. */
export function markerText(marker: WatchMarker): string {
  const { kind } = marker;
  if (kind === 'ended') return t('watch.marker.ended', { reason: failureText(marker.failure).what });
  if (kind === 'since') return t(`watch.marker.since.${marker.reach}`, { seen: formatDateTime(marker.seen) });
  if (kind === 'missed') {
    const one = marker.from === marker.to ? 'missedOne' : 'missed';
    return t(`watch.marker.${one}`, { from: formatNumber(marker.from), to: formatNumber(marker.to) });
  }
  const revision = formatNumber(marker.revision);
  if (kind === 'other-history') {
    const how = BigInt(marker.revision) < BigInt(marker.last) ? 'otherHistory' : 'changeGone';
    return t(`watch.marker.${how}`, { last: formatNumber(marker.last), revision });
  }
  if (kind === 'other-cluster')
    return t('watch.marker.otherCluster', { last: formatNumber(marker.last), revision });
  if (kind === 'uncertain') return t('watch.marker.uncertain', { revision });
  const { endpoint } = marker;
  if (kind === 'started' || kind === 'restored') return t(`watch.marker.${kind}`, { revision, endpoint });
  const incomplete = marker.outage ? 'resumedAfterOutage' : 'resumedAfterGap';
  const resumed = marker.complete ? 'resumed' : incomplete;
  return t(`watch.marker.${resumed}`, { revision, endpoint, after: formatMs(marker.afterMs) });
}
