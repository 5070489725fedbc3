import { DatabaseBackup } from '@lucide/vue';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { isRunning } from '@shared/local/running';
import { shallowRef } from 'vue';
import { t } from '../i18n/text';
import { isSameConnection } from './choice';
import { useConnection } from './current';
import { rolesRefusal } from './refusal';

/** The connection that the dialog "Back up" is open for. */
export const backupRequest = shallowRef<ConnectionRef | null>(null);

/** A file that the restore dialog of a local cluster is asked to open with. The area of local clusters takes it. */
export const restoreRequest = shallowRef<{ readonly cluster: string; readonly path: string } | null>(null);

/** Why a connection cannot be backed up now, as a sentence; null when it can, or that is not known. */
export function backupRefusal(connection: ConnectionRef): string | null {
  const all = useConnection();
  const found = all.find(connection);
  if (found?.kind === 'local' && !isRunning(found.cluster)) return t('backups.notRunning');
  // Only the roles on the current connection are known.
  return isSameConnection(connection, all.ref) ? rolesRefusal({ kind: 'root' }) : null;
}

/** The action "Back up…" for the menu of any kind of cluster. */
export function backUpAction<Subject>(section: string, refOf: (subject: Subject) => ConnectionRef) {
  return {
    id: 'backUp',
    section,
    title: () => t('backups.backUp'),
    icon: DatabaseBackup,
    disabledReason: (subject: Subject) => backupRefusal(refOf(subject)),
    run: (subject: Subject) => void (backupRequest.value = refOf(subject)),
  };
}
