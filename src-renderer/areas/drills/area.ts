import { ListChecks } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import type { Area } from '../../navigation/area';

export const drillsArea: Area = {
  id: 'drills',
  view: {
    place: 'rail',
    title: 'drills.title',
    icon: ListChecks,
    component: defineAsyncComponent(() => import('./DrillsArea.vue')),
  },
  ofCluster: { belowRing: defineAsyncComponent(() => import('./DrillStrip.vue')) },
  onStage: { below: defineAsyncComponent(() => import('./DrillStage.vue')) },
};
