import { Server, UserSearch } from '@lucide/vue';
import { useConnection } from '../../../connection/current';
import { t } from '../../../i18n/text';
import { useAreas } from '../../../navigation/area';
import { useKeys } from '../view/store';
import { isFolder, isKey, type KeyAction } from '../view/subject';

/** The actions on who may use a key or a folder. Another area has their dialogs. */
export function useKeyAccessActions(): readonly KeyAction[] {
  const keys = useKeys();
  const connection = useConnection();
  const dialogs = useAreas().find(({ keyAccess }) => keyAccess)?.keyAccess;
  if (!dialogs) return [];
  return [
    {
      id: 'holders',
      section: 'access',
      title: (subject) => t(isKey(subject) ? 'access.holders.ofKey' : 'access.holders.ofKeys'),
      command: () => t('access.holders.command'),
      icon: UserSearch,
      applies: () => !connection.snapshot,
      run: (subject) => keys.openDialog(dialogs.holders, { path: subject.path, isFolder: !isKey(subject) }),
    },
    {
      id: 'service',
      section: 'access',
      title: () => t('access.service.open'),
      command: () => t('access.service.open'),
      icon: Server,
      writes: true,
      needs: () => ({ kind: 'root' }),
      applies: isFolder,
      run: ({ path }) => keys.openDialog(dialogs.service, { path }),
    },
  ];
}
