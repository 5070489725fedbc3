import { FileCog } from '@lucide/vue';
import { registerCommands } from '../../actions/commands';
import { type Actions, useActions } from '../../actions/use-actions';
import { type Connection, useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import type { Area } from '../../navigation/area';
import { deferred } from '../../navigation/deferred';
import { renderless } from '../../navigation/renderless';
import { clusterFileRequest } from './request';

function useFileActions(): Actions<Connection> {
  return useActions('clusterFiles', [
    {
      id: 'saveAsFile',
      section: 'files',
      title: () => t('clusterFiles.save.action'),
      command: () => t('clusterFiles.save.command'),
      icon: FileCog,
      applies: ({ kind }) => kind === 'local',
      run: (connection) => {
        if (connection.kind === 'local')
          clusterFileRequest.value = { about: 'save', cluster: connection.cluster };
      },
    },
  ]);
}

export const clusterFilesArea: Area = {
  id: 'clusterFiles',
  always: renderless(() => {
    const [actions, connection] = [useFileActions(), useConnection()];
    registerCommands(() => [
      {
        id: 'clusterFiles.open',
        title: t('clusterFiles.open.command'),
        group: t('members.title'),
        run: () => void (clusterFileRequest.value = { about: 'open' }),
      },
      ...actions.commands(t('members.title'), connection.current),
    ]);
  }),
  dialogs: deferred(
    () => import('./ClusterFileDialogs.vue'),
    () => clusterFileRequest.value !== null,
  ),
  ofCluster: {
    useMenu: () => {
      const [actions, connection] = [useFileActions(), useConnection()];
      return () => (connection.current ? actions.menu(connection.current) : []);
    },
  },
};
