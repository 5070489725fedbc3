import { defineAsyncComponent } from 'vue';
import type { Area } from '../../navigation/area';

export const storageArea: Area = {
  id: 'storage',
  clusterTab: {
    id: 'storage',
    title: 'storage.title',
    component: defineAsyncComponent(() => import('./StorageTab.vue')),
  },
};
