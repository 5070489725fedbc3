import { Activity, Copy, Square } from '@lucide/vue';
import { WORKLOAD_PREFIX } from '@shared/contract/workload';
import { registerCommands } from '../../actions/commands';
import { type Actions, useActions } from '../../actions/use-actions';
import { toWriteIn } from '../../connection/needs';
import { t } from '../../i18n/text';
import type { MenuItem } from '../../ui/overlays/menu';
import { useWorkload } from './store';

type WorkloadStore = ReturnType<typeof useWorkload>;

/** What can be done with the workload of the connection. */
export function useWorkloadActions(): Actions<WorkloadStore> {
  return useActions<WorkloadStore>('workload', [
    {
      id: 'open',
      section: 'workload',
      title: () => t('workload.action.open'),
      command: () => t('workload.action.open'),
      icon: Activity,
      writes: true,
      needs: () => toWriteIn(new TextEncoder().encode(WORKLOAD_PREFIX)),
      applies: ({ isPossible, isUnderWay }) => isPossible && !isUnderWay,
      run: (workload) => (workload.asking = true),
    },
    {
      id: 'stop',
      section: 'workload',
      title: () => t('workload.action.stop'),
      command: () => t('workload.action.stop'),
      icon: Square,
      applies: ({ isUnderWay }) => isUnderWay,
      run: ({ stop }) => stop(),
    },
    {
      id: 'copyHistory',
      section: 'workload',
      title: () => t('workload.action.copyHistory'),
      command: () => t('workload.action.copyHistory'),
      icon: Copy,
      applies: ({ run }) => run !== null,
      run: ({ copyHistory }) => void copyHistory(),
    },
  ]);
}

/** Called in the setup of the cluster view: what the cluster's menu has for workloads. */
export function useWorkloadMenu(): () => readonly MenuItem[] {
  const workload = useWorkload();
  const actions = useWorkloadActions();
  return () => actions.menu(workload);
}

export function registerWorkloadCommands(): void {
  const workload = useWorkload();
  const actions = useWorkloadActions();
  registerCommands(() => actions.commands(t('workload.title'), workload));
}
