import { defineAsyncComponent } from 'vue';
import { useConnection } from '../../connection/current';
import type { Area } from '../../navigation/area';
import { useSnapshotActions } from './actions';
import SnapshotDialogs from './SnapshotDialogs.vue';

export const snapshotsArea: Area = {
  id: 'snapshots',
  always: SnapshotDialogs,
  ofSnapshot: {
    view: defineAsyncComponent(() => import('./SnapshotView.vue')),
    useMenu: () => useSnapshotActions().menu,
  },
  ofCluster: {
    useMenu: () => {
      const [actions, connection] = [useSnapshotActions(), useConnection()];
      return () => (connection.current ? actions.menu(connection.current) : []);
    },
  },
};
