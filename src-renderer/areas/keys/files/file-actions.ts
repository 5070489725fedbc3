import { FileDown, FileUp } from '@lucide/vue';
import { toWriteIn } from '../../../connection/needs';
import { t } from '../../../i18n/text';
import { useKeys } from '../view/store';
import { isFolder, type KeyAction } from '../view/subject';
import { openExport, openImport } from './dialogs';

/** Export and import. */
export function useFileActions(): readonly KeyAction[] {
  const keys = useKeys();
  return [
    {
      id: 'export',
      section: 'files',
      title: () => t('transfer.export.action'),
      command: () => t('transfer.export.command'),
      forAll: () => t('transfer.export.all'),
      icon: FileDown,
      applies: isFolder,
      run: ({ path }) => {
        if (keys.connection) openExport({ kind: 'connection', connection: keys.connection, prefix: path });
      },
    },
    {
      id: 'import',
      section: 'files',
      title: () => t('transfer.import.action'),
      command: () => t('transfer.import.command'),
      forAll: () => t('transfer.import.all'),
      icon: FileUp,
      writes: true,
      needs: ({ path }) => toWriteIn(path),
      applies: isFolder,
      run: ({ path }) => openImport(path),
    },
  ];
}
