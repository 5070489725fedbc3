import { Square } from '@lucide/vue';
import type { Area } from '../../navigation/area';
import GuardsArea from './GuardsArea.vue';

export const guardsArea: Area = {
  id: 'guards',
  view: { place: 'rail', title: 'guards.title', icon: Square, component: GuardsArea },
};
