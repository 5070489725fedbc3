import { Cable } from '@lucide/vue';
import type { Area } from '../../navigation/area';
import { deferred } from '../../navigation/deferred';

export const clientsArea: Area = {
  id: 'clients',
  view: {
    place: 'rail',
    title: 'clients.title',
    icon: Cable,
    needsCluster: true,
    component: deferred(() => import('./ClientsArea.vue')),
  },
};
