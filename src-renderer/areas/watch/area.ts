import { Eye } from '@lucide/vue';
import type { Area } from '../../navigation/area';
import { deferred } from '../../navigation/deferred';
import { renderless } from '../../navigation/renderless';
import { useAlerts } from './alerts/alerts';

export const watchArea: Area = {
  id: 'watch',
  always: renderless(useAlerts),
  view: {
    place: 'rail',
    title: 'watch.title',
    icon: Eye,
    needsCluster: true,
    component: deferred(() => import('./WatchArea.vue')),
  },
};
