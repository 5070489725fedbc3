import { ArchiveRestore, Copy, CopyPlus, Download, FileSearch, Trash2 } from '@lucide/vue';
import type { ListedBackup } from '@shared/contract/backups';
import { type Actions, useActions } from '../../actions/use-actions';
import { restoreRequest } from '../../connection/backups';
import { askToClone, openSnapshot } from '../../connection/snapshots';
import { t } from '../../i18n/text';
import { showConnection } from '../../navigation/show-connection';
import { engine, engineInfo } from '../../rpc/engine';
import { announceFailure, copyAnnounced } from '../../words/announce';
import { useBackups } from './store';

const whenMissing = ({ isMissing }: ListedBackup) => (isMissing ? t('backups.action.missing') : null);

/** The actions on a backup. `askToDelete` opens the question before a file is deleted. */
export function useBackupActions(askToDelete: (backup: ListedBackup) => void): Actions<ListedBackup> {
  const backups = useBackups();
  /** The dialog of all backups makes way for what the action shows. */
  const leading = (run: (backup: ListedBackup) => void) => (backup: ListedBackup) => {
    backups.isAllOpen = false;
    run(backup);
  };

  return useActions<ListedBackup>('backup', [
    {
      id: 'open',
      section: 'use',
      title: () => t('backups.action.open'),
      icon: FileSearch,
      disabledReason: whenMissing,
      run: leading(({ path, connection, isOrphan }) =>
        openSnapshot({ path, ...(connection && !isOrphan && { origin: connection }) }),
      ),
    },
    {
      id: 'clone',
      section: 'use',
      title: () => t('backups.action.clone'),
      icon: CopyPlus,
      disabledReason: whenMissing,
      run: leading(({ path }) => askToClone({ path })),
    },
    {
      id: 'restore',
      section: 'use',
      title: () => t('backups.action.restore'),
      icon: ArchiveRestore,
      applies: ({ connection, isOrphan }) => connection?.kind === 'local' && !isOrphan,
      disabledReason: whenMissing,
      run: leading(({ path, connection }) => {
        if (connection?.kind !== 'local') return;
        // The dialog says what is lost only of the cluster that is shown.
        showConnection(connection);
        restoreRequest.value = { cluster: connection.cluster, path };
      }),
    },
    {
      id: 'download',
      section: 'file',
      title: () => t('backups.action.download'),
      icon: Download,
      applies: () => engineInfo.value?.host === 'serve',
      disabledReason: whenMissing,
      run: ({ id }) => void backups.download(id),
    },
    {
      id: 'copy',
      section: 'file',
      title: () => t('backups.action.copy'),
      icon: Copy,
      run: ({ path }) => void copyAnnounced(path, t('backups.action.copied')),
    },
    {
      id: 'delete',
      section: 'remove',
      title: () => t('backups.action.delete'),
      icon: Trash2,
      destroys: true,
      applies: ({ isMissing }) => !isMissing,
      run: askToDelete,
    },
    {
      id: 'forget',
      section: 'remove',
      title: () => t('backups.action.forget'),
      icon: Trash2,
      applies: ({ isMissing }) => isMissing,
      run: ({ id }) => void engine.backups.forget({ backup: id }).catch(announceFailure),
    },
  ]);
}
