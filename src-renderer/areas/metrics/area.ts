import { Square } from '@lucide/vue';
import type { Area } from '../../navigation/area';
import MetricsArea from './MetricsArea.vue';

export const metricsArea: Area = {
  id: 'metrics',
  view: { place: 'rail', title: 'metrics.title', icon: Square, component: MetricsArea },
};
