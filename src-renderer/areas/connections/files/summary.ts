import type { ConnectionSettings } from '@shared/contract/connection-files';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { hopsOf } from '../../../connection/route-addresses';

/** Where a connection leads, and as whom, in one line. */
export function summaryOf({ endpoints, route, user, namespace }: ConnectionSettings): string {
  const hops = hopsOf(route).join(' → ');
  return [
    formatList(endpoints),
    route.kind !== 'direct' && t('routes.summary', { kind: t(`routes.hop.${route.kind}`), hops }),
    user !== null && t('connections.remote.user', { user }),
    namespace !== '' && t('connections.summary.namespace', { namespace }),
  ]
    .filter(Boolean)
    .join(' · ');
}
