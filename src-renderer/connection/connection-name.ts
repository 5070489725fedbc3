import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { t } from '../i18n/text';
import { useConnection } from './current';

/** The name of any connection, or words for one that was deleted. Reactive. */
export function connectionName(connection: ConnectionRef): string {
  return useConnection().find(connection)?.name ?? t('jobs.place.deleted');
}
