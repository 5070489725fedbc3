import { UsersRound } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import type { Area } from '../../navigation/area';

export const accessArea: Area = {
  id: 'access',
  view: {
    place: 'rail',
    title: 'access.title',
    icon: UsersRound,
    needsCluster: true,
    component: defineAsyncComponent(() => import('./AccessArea.vue')),
  },
  keyAccess: {
    holders: defineAsyncComponent(() => import('./dialogs/HoldersDialog.vue')),
    service: defineAsyncComponent(() => import('./dialogs/ServiceDialog.vue')),
  },
};
