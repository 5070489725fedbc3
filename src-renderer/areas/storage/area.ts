import { defineAsyncComponent } from 'vue';
import type { Area } from '../../navigation/area';
import StorageDialogs from './StorageDialogs.vue';

export const storageArea: Area = {
  id: 'storage',
  clusterTab: {
    id: 'storage',
    title: 'storage.title',
    component: defineAsyncComponent(() => import('./StorageTab.vue')),
  },
  always: StorageDialogs,
};
