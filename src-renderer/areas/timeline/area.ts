import { ChartGantt, History } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import type { Area } from '../../navigation/area';

export const timelineArea: Area = {
  id: 'timeline',
  view: {
    place: 'rail',
    title: 'replay.title',
    icon: History,
    component: defineAsyncComponent(() => import('./ReplayArea.vue')),
  },
  panel: {
    title: 'shell.panel.timeline',
    icon: ChartGantt,
    needsCluster: true,
    component: defineAsyncComponent(() => import('./TimelinePanel.vue')),
  },
  onStage: { beside: defineAsyncComponent(() => import('./TimelineStage.vue')) },
};
