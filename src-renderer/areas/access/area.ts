import { Square } from '@lucide/vue';
import type { Area } from '../../navigation/area';
import AccessArea from './AccessArea.vue';

export const accessArea: Area = {
  id: 'access',
  view: { place: 'rail', title: 'access.title', icon: Square, component: AccessArea },
};
