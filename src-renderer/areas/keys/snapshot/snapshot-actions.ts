import { ArchiveRestore, GitCompareArrows } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { useConnection } from '../../../connection/current';
import { t } from '../../../i18n/text';
import { useKeys } from '../view/store';
import { isFolder, type KeyAction, type KeySubject } from '../view/subject';

const ToCluster = defineAsyncComponent(() => import('./ToCluster.vue'));

/** The name of the action that restores a subject. */
export function bringBackTitle(subject: KeySubject): string {
  if (!isFolder(subject)) return t('snapshots.bringBack.key');
  return t(subject.path.length > 0 ? 'snapshots.bringBack.folder' : 'snapshots.bringBack.all');
}

/** The actions that lead from a snapshot to a running cluster. */
export function useSnapshotKeyActions(): readonly KeyAction[] {
  const [keys, connection] = [useKeys(), useConnection()];
  const common = {
    section: 'history',
    applies: () => Boolean(connection.snapshot),
    disabledReason: () =>
      connection.connections.some(({ kind }) => kind !== 'snapshot')
        ? null
        : t('snapshots.bringBack.noCluster'),
  } as const;
  return [
    {
      ...common,
      id: 'bringBack',
      title: bringBackTitle,
      command: () => t('snapshots.bringBack.command'),
      forAll: () => t('snapshots.bringBack.all'),
      icon: ArchiveRestore,
      run: (subject) => keys.openDialog(ToCluster, { subject, kind: 'restore' }),
    },
    {
      ...common,
      id: 'compareWithCluster',
      title: () => t('snapshots.bringBack.compare'),
      command: () => t('snapshots.bringBack.compare'),
      forAll: () => t('snapshots.bringBack.compareAll'),
      icon: GitCompareArrows,
      run: (subject) => keys.openDialog(ToCluster, { subject, kind: 'compare' }),
    },
  ];
}
