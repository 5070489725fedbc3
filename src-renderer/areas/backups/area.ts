import { Square } from '@lucide/vue';
import type { Area } from '../../navigation/area';
import BackupsArea from './BackupsArea.vue';

export const backupsArea: Area = {
  id: 'backups',
  view: { place: 'rail', title: 'backups.title', icon: Square, component: BackupsArea },
};
