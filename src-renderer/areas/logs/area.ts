import { ScrollText } from '@lucide/vue';
import type { Area } from '../../navigation/area';
import { deferred } from '../../navigation/deferred';

export const logsArea: Area = {
  id: 'logs',
  panel: {
    title: 'shell.panel.logs',
    icon: ScrollText,
    needsCluster: true,
    component: deferred(() => import('./LogsPanel.vue')),
  },
};
