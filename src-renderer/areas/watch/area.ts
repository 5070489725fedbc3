import { Eye } from '@lucide/vue';
import type { Area } from '../../navigation/area';
import { renderless } from '../../navigation/renderless';
import { useAlerts } from './alerts/alerts';
import WatchArea from './WatchArea.vue';

export const watchArea: Area = {
  id: 'watch',
  always: renderless(useAlerts),
  view: { place: 'rail', title: 'watch.title', icon: Eye, needsCluster: true, component: WatchArea },
};
