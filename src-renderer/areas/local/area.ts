import { defineAsyncComponent, watch } from 'vue';
import { restoreRequest } from '../../connection/backups';
import type { Area } from '../../navigation/area';
import { deferred } from '../../navigation/deferred';
import { renderless } from '../../navigation/renderless';
import { registerLocalCommands } from './commands';
import EmptyClusters from './EmptyClusters.vue';
import { localKind } from './local-kind';
import LocalNotices from './LocalNotices.vue';
import { provideLocalRemedies } from './remedies';
import { useClusters } from './state/clusters';

function takeRequests(): void {
  const clusters = useClusters();
  registerLocalCommands();
  provideLocalRemedies();
  watch(restoreRequest, (request) => {
    if (request) clusters.asking = { about: 'restore', cluster: request.cluster };
  });
}

function isAsking(): boolean {
  const clusters = useClusters();
  return clusters.createOpen || clusters.asking !== null;
}

export const localArea: Area = {
  id: 'local',
  always: renderless(takeRequests),
  dialogs: deferred(() => import('./LocalDialogs.vue'), isAsking),
  clusterKind: localKind,
  start: EmptyClusters,
  notice: LocalNotices,
  storageSection: defineAsyncComponent(() => import('./recovery/KeptFolders.vue')),
};
