import { useRemotes } from '../../connection/remotes';
import type { Area } from '../../navigation/area';
import { deferred } from '../../navigation/deferred';
import ConnectionRequests from './ConnectionRequests.vue';
import { remoteKind } from './remote-kind';
import UnreadConnections from './UnreadConnections.vue';

export const connectionsArea: Area = {
  id: 'connections',
  always: ConnectionRequests,
  dialogs: deferred(
    () => import('./ConnectionDialogs.vue'),
    () => useRemotes().asking !== null,
  ),
  clusterKind: remoteKind,
  notice: UnreadConnections,
};
