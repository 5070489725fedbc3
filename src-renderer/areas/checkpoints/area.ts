import { Flag } from '@lucide/vue';
import { registerCommands } from '../../actions/commands';
import { type Actions, useActions } from '../../actions/use-actions';
import { type Connection, useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import type { Area } from '../../navigation/area';
import { deferred } from '../../navigation/deferred';
import { renderless } from '../../navigation/renderless';
import { checkpointsRequest } from './request';

function useCheckpointActions(): Actions<Connection> {
  return useActions('checkpoints', [
    {
      id: 'checkpoints',
      section: 'checkpoints',
      title: () => t('checkpoints.open'),
      command: () => t('checkpoints.command'),
      icon: Flag,
      applies: ({ kind }) => kind === 'local',
      run: ({ ref }) => void (checkpointsRequest.value = ref),
    },
  ]);
}

export const checkpointsArea: Area = {
  id: 'checkpoints',
  always: renderless(() => {
    const [actions, connection] = [useCheckpointActions(), useConnection()];
    registerCommands(() => actions.commands(t('checkpoints.title'), connection.current));
  }),
  dialogs: deferred(
    () => import('./CheckpointDialogs.vue'),
    () => checkpointsRequest.value !== null,
  ),
  ofCluster: {
    useMenu: () => {
      const [actions, connection] = [useCheckpointActions(), useConnection()];
      return () => (connection.current ? actions.menu(connection.current) : []);
    },
  },
};
