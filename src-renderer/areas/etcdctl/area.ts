import { SquareChevronRight } from '@lucide/vue';
import type { Area } from '../../navigation/area';
import { deferred } from '../../navigation/deferred';

export const etcdctlArea: Area = {
  id: 'etcdctl',
  panel: {
    title: 'shell.panel.etcdctl',
    icon: SquareChevronRight,
    component: deferred(() => import('./EtcdctlPanel.vue')),
  },
};
