import { Square } from '@lucide/vue';
import type { Area } from '../../navigation/area';
import StorageArea from './StorageArea.vue';

export const storageArea: Area = {
  id: 'storage',
  view: { place: 'rail', title: 'storage.title', icon: Square, component: StorageArea },
};
