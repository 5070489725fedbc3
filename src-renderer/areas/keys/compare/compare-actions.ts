import { GitCompareArrows } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { t } from '../../../i18n/text';
import { useKeys } from '../view/store';
import { isFolder, type KeyAction } from '../view/subject';

const CompareDialog = defineAsyncComponent(() => import('./CompareDialog.vue'));

/** The actions that compare a folder with other keys. */
export function useCompareActions(): readonly KeyAction[] {
  const keys = useKeys();
  return [
    {
      id: 'compare',
      section: 'files',
      title: () => t('changes.compare.action'),
      command: () => t('changes.compare.command'),
      forAll: () => t('changes.compare.all'),
      icon: GitCompareArrows,
      applies: isFolder,
      run: ({ path }) => keys.openDialog(CompareDialog, { prefix: path }),
    },
  ];
}
