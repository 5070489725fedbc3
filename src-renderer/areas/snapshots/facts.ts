import type { OpenSnapshot } from '@shared/contract/connections';
import { connectionName } from '../../connection/connection-name';
import { t, type TextsIn } from '../../i18n/text';
import { formatDateTime, formatNumber, formatBytes } from '../../words/format';

/** What is known of a snapshot, line by line. */
export function factsOf(snapshot: OpenSnapshot): readonly { label: string; value: string }[] {
  const { path, origin, compactedRevision } = snapshot;
  const history =
    compactedRevision === '0'
      ? t('snapshots.facts.wholeHistory')
      : t('snapshots.facts.historyFrom', { revision: formatNumber(compactedRevision) });
  const facts: readonly [TextsIn<'snapshots.facts'>, string | null][] = [
    ['file', path ?? t('snapshots.facts.uploaded')],
    ['modified', formatDateTime(snapshot.modifiedAt)],
    ['origin', origin && connectionName(origin)],
    ['namespace', snapshot.namespace],
    ['revision', formatNumber(snapshot.revision)],
    ['history', history],
    ['keys', formatNumber(snapshot.keys)],
    ['size', formatBytes(snapshot.size)],
    ['etcd', snapshot.etcd],
    ['checksum', t(snapshot.hasChecksum ? 'snapshots.facts.verified' : 'snapshots.facts.noChecksum')],
  ];
  return facts.flatMap(([name, value]) => (value ? [{ label: t(`snapshots.facts.${name}`), value }] : []));
}
