import { ArchiveRestore, History, Rewind, RotateCcw } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { toWriteIn } from '../../../connection/needs';
import { writeRefusal } from '../../../connection/refusal';
import { t } from '../../../i18n/text';
import { usePast } from '../view/past';
import { useKeys } from '../view/store';
import { isFolder, isKey, type KeyAction } from '../view/subject';
import { restoreFrom, restoreTitle, viewAtRevision } from './revision';
import { useKeyTab } from './tab';

const DeletedKeys = defineAsyncComponent(() => import('./DeletedKeys.vue'));

/** The actions on what keys were before. */
export function useHistoryActions(): readonly KeyAction[] {
  const [keys, past, tabs] = [useKeys(), usePast(), useKeyTab()];
  return [
    {
      id: 'history',
      section: 'history',
      title: () => t('history.show'),
      command: () => t('history.showCommand'),
      icon: History,
      applies: isKey,
      run: ({ path }) => tabs.showHistory(path),
    },
    {
      id: 'deletedKeys',
      section: 'history',
      title: () => t('history.deletedKeys.action'),
      command: () => t('history.deletedKeys.command'),
      forAll: () => t('history.deletedKeys.forAll'),
      icon: ArchiveRestore,
      applies: isFolder,
      run: ({ path }) => keys.openDialog(DeletedKeys, { prefix: path }),
    },
    {
      id: 'viewAtRevision',
      section: 'history',
      title: () => t('history.past.action'),
      forAll: () => t('history.past.action'),
      icon: Rewind,
      applies: (subject) => isFolder(subject) && past.revision === null,
      run: () => void (keys.connection && viewAtRevision(keys.connection)),
    },
    // It writes to the present, so the read-only view of the past offers it.
    {
      id: 'restorePast',
      section: 'history',
      title: restoreTitle,
      command: () => t('history.past.restoreCommand'),
      forAll: () => t('history.past.restoreAll'),
      icon: RotateCcw,
      applies: () => past.revision !== null,
      disabledReason: ({ path }) => writeRefusal(toWriteIn(path)),
      run: (subject) => past.connection && restoreFrom(past.connection, subject),
    },
  ];
}
