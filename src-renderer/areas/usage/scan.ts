import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ScanRequest } from '@shared/contract/usage';
import { registerCommands } from '../../actions/commands';
import { useConnection } from '../../connection/current';
import { delimitersOf, savedDelimiters } from '../../connection/delimiters';
import { t } from '../../i18n/text';
import { openClusterTab } from '../../navigation/cluster-tab';
import { engine } from '../../rpc/engine';
import { announceFailure } from '../../words/announce';

/** A scan has the folders that the connection has in Keys. */
export function scanRequest(connection: ConnectionRef, depth = 0): ScanRequest {
  return { connection, delimiters: delimitersOf(savedDelimiters(JSON.stringify(connection))), depth };
}

export function startScan(connection: ConnectionRef, depth = 0): void {
  engine.usage.scan(scanRequest(connection, depth)).catch(announceFailure);
}

export function registerUsageCommands(): void {
  const connection = useConnection();
  registerCommands(() => [
    {
      id: 'usage.scan',
      group: t('members.title'),
      title: t('usage.command'),
      enabled: () => connection.ref !== null,
      run() {
        openClusterTab('storage');
        if (connection.ref) startScan(connection.ref);
      },
    },
  ]);
}
