import { Square } from '@lucide/vue';
import type { Area } from '../../navigation/area';
import UsageArea from './UsageArea.vue';

export const usageArea: Area = {
  id: 'usage',
  view: { place: 'rail', title: 'usage.title', icon: Square, component: UsageArea },
};
